package dev.shardwright.e2e.endurance;

import java.util.Locale;

/** What users and faults do in a run. The order is a part of each seed. */
enum Action {
    SCALE(Kind.USER),
    RENAME_POOL(Kind.USER),
    CHANGE_SETTINGS(Kind.USER),
    MAKE_MISTAKE(Kind.USER),
    MAKE_AND_REVERT_MISTAKE(Kind.USER),
    UPGRADE(Kind.USER),
    ROTATE_LOGINS(Kind.USER),
    END_ACCESS(Kind.USER),
    ROTATE_BUCKET_KEYS(Kind.USER),
    ROTATE_CERTIFICATES(Kind.USER),
    RESTORE(Kind.USER),
    HIBERNATE(Kind.USER),

    KILL_NODE(Kind.FAULT),
    KILL_NODE_TWICE(Kind.FAULT),
    FREEZE_NODE(Kind.FAULT),
    KILL_LEADER(Kind.FAULT),
    FREEZE_LEADER(Kind.FAULT),
    DRAIN_HOST(Kind.FAULT),
    RESTART_API_SERVER(Kind.FAULT),
    STOP_BUCKET(Kind.FAULT),
    FILL_BUCKET(Kind.FAULT),
    CUT_NODES(Kind.FAULT),
    CUT_OPERATOR_FROM_NODES(Kind.FAULT),
    CUT_OPERATOR_FROM_API_SERVER(Kind.FAULT),

    STOP_HOST(Kind.LOSS),
    LOSE_HOST(Kind.LOSS),
    LOSE_VOLUME(Kind.LOSS),
    LOSE_BUCKET_FILES(Kind.LOSS),
    LOSE_NAMESPACE(Kind.LOSS),

    HANG_NODE(Kind.SICKNESS),
    MAKE_VOLUME_READ_ONLY(Kind.SICKNESS),
    CORRUPT_SEGMENT(Kind.SICKNESS),
    CORRUPT_TRANSLOG(Kind.SICKNESS),

    PAUSE_ONE_NODE(Kind.PAUSE),
    PAUSE_TWO_NODES(Kind.PAUSE),
    PAUSE_ALL_NODES(Kind.PAUSE);

    enum Kind {
        USER,
        FAULT,
        /** A round has only one: two can destroy all copies of a document, whatever the operator does. */
        LOSS,
        /** Does not end by itself. It follows the other actions, which could end it or destroy the last good copy. */
        SICKNESS,
        /** Ends by itself. It follows the actions that overlap, so that the operator has no other reason to stop a node. */
        PAUSE
    }

    private final Kind kind;

    Action(Kind kind) {
        this.kind = kind;
    }

    Kind kind() {
        return kind;
    }

    String inWords() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
