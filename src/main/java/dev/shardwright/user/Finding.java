package dev.shardwright.user;

import dev.shardwright.api.user.UserReason;

/**
 * Why a user is not ready, or what is still to do for it.
 *
 * @param stalled whether only a person can end it
 */
record Finding(UserReason reason, String message, boolean stalled) {
    static Finding waiting(UserReason reason, String message) {
        return new Finding(reason, message, false);
    }

    static Finding stalled(UserReason reason, String message) {
        return new Finding(reason, message, true);
    }
}
