package dev.shardwright.standin;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts attributes of saved objects with the first key, and decrypts them with any key. The format is specific to
 * the stand-in.
 */
final class Encryption {
    private static final int NONCE = 12;
    private static final int TAG_BITS = 128;

    private final List<String> keys;
    private final SecureRandom random = new SecureRandom();

    Encryption(Settings settings) {
        keys = Stream.concat(settings.encryptionKey().stream(), settings.oldEncryptionKeys().stream())
                .toList();
    }

    boolean hasKey() {
        return !keys.isEmpty();
    }

    String encrypt(String id, String text) {
        byte[] nonce = new byte[NONCE];
        random.nextBytes(nonce);
        try {
            byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, keys.getFirst(), nonce, id)
                    .doFinal(text.getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder()
                    .encodeToString(ByteBuffer.allocate(NONCE + encrypted.length)
                            .put(nonce)
                            .put(encrypted)
                            .array());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    Optional<String> decrypt(String id, String encrypted) {
        ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(encrypted));
        byte[] nonce = new byte[NONCE];
        byte[] content = new byte[bytes.remaining() - NONCE];
        bytes.get(nonce).get(content);
        for (String key : keys) {
            try {
                return Optional.of(new String(
                        cipher(Cipher.DECRYPT_MODE, key, nonce, id).doFinal(content), StandardCharsets.UTF_8));
            } catch (AEADBadTagException anotherKey) {
                // Try the next key.
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException(e);
            }
        }
        return Optional.empty();
    }

    private static Cipher cipher(int mode, String key, byte[] nonce, String id) throws GeneralSecurityException {
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(key.getBytes(StandardCharsets.UTF_8));
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(hash, "AES"), new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(id.getBytes(StandardCharsets.UTF_8));
        return cipher;
    }
}
