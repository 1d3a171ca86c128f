package dev.shardwright.migration.documents.order;

/** What a pod of the Job is given. Each folder has one file for each key of a Secret. */
public final class JobContract {
    /**
     * Rises when the work of earlier pods no longer allows a switch. The operator then replaces the Job, and gives a new
     * order. Before 1, the pods gave each document a new version.
     */
    public static final int PROTOCOL = 1;

    /** The argument of the operator's image. */
    public static final String COMMAND = "copy-documents";

    /** The Secret of the source. It is absent if the source needs no login. */
    public static final String SOURCE_FOLDER = "/etc/shardwright/source";
    /** The temporary login for the target, with ca.crt. */
    public static final String TARGET_FOLDER = "/etc/shardwright/target";

    /** Variables with other folders, for a process that does not run in a pod. */
    public static final String OTHER_SOURCE_FOLDER = "SOURCE_FOLDER";

    public static final String OTHER_TARGET_FOLDER = "TARGET_FOLDER";

    public static final String SOURCE_URL = "SOURCE_URL";
    public static final String TARGET_URL = "TARGET_URL";
    /** The name of the index with the order, the reports, and whatever progress the pods keep. It indexes no field. */
    public static final String CONTROL_INDEX = "CONTROL_INDEX";
    /** How many pods the Job has. It never changes for a control index. */
    public static final String PODS = "PODS";
    /** The number of this pod, from 0. Kubernetes sets it, and gives it to the successor of a pod. */
    public static final String POD = "JOB_COMPLETION_INDEX";

    /** The variable whose options Java reads last, so that they replace those of the image. */
    public static final String JAVA_VARIABLE = "_JAVA_OPTIONS";

    /**
     * The image is tuned for an idle operator. Only the second compiler uses the processor's instructions for TLS, and pages
     * of documents must fit into the young generation, or they fill the old one.
     */
    public static final String JAVA_OPTIONS =
            "-XX:TieredStopAtLevel=4 -XX:CompileThresholdScaling=1 -Xms128m -Xmn96m -XX:SurvivorRatio=2";

    private JobContract() {}
}
