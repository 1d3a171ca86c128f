package dev.shardwright.e2e.s3;

import java.util.List;
import org.elasticsearch.common.settings.Setting;
import org.elasticsearch.common.settings.Settings;
import org.elasticsearch.plugins.ReloadablePlugin;
import org.elasticsearch.repositories.Repository;

/** Registers repositories of type s3. */
public final class S3Plugin extends ServerRepository.Provider implements ReloadablePlugin {
    private final S3Clients clients;

    /** The node calls this at startup, while the keystore is open. */
    public S3Plugin(Settings settings) {
        this.clients = new S3Clients(ClientSettings.all(settings));
    }

    @Override
    Repository create(ServerRepository.Parts parts) {
        return new S3Repository(parts, clients);
    }

    @Override
    public List<Setting<?>> getSettings() {
        return ClientSettings.KNOWN;
    }

    /** Loads the keys of a changed keystore. The next request uses them. */
    @Override
    public void reload(Settings settings) {
        clients.use(ClientSettings.all(settings));
    }

    @Override
    public void close() {
        clients.close();
    }
}
