namespace Jarvis.Platform.Core;

/// <summary>How a tool behaves. No trait is the cautious choice, and the right one for most tools.</summary>
[Flags]
internal enum ToolTraits
{
    None = 0,

    /// <summary>
    /// The plan's summary contains only names and numbers, so events and notifications quote it. These reach viewers and
    /// other services, and describe other tools by title.
    /// </summary>
    PublicPlan = 1 << 0,

    /// <summary>Usually takes far longer than a client would wait, so no answer waits for it.</summary>
    Slow = 1 << 1,

    /// <summary>Only collects information or edits memories, although it is above GREEN. An answer needs its output.</summary>
    Foreground = 1 << 2,

    /// <summary>Starts, stops, reboots, pauses or resumes one guest.</summary>
    ChangesGuestPower = 1 << 3,

    /// <summary>Affects every guest of its node, or of the cluster if it names no node.</summary>
    AffectsAllGuests = 1 << 4,

    /// <summary>Can stop or start nodes. A call without targets starts whatever a shutdown has stopped.</summary>
    RestartsNodes = 1 << 5,

    /// <summary>Starts nodes, and stops none.</summary>
    OnlyStarts = 1 << 6,

    /// <summary>Can restore a backup as a temporary guest.</summary>
    TestsRestore = 1 << 7,

    /// <summary>Ends quorum and every replica on purpose, so the gate does not treat that as a side effect.</summary>
    StopsCluster = 1 << 8,

    /// <summary>Has only one of its targets down at a time, so the gate predicts the side effects for each.</summary>
    OneTargetAtATime = 1 << 9,

    /// <summary>Sends one Proxmox request, so nothing has changed if a lock made it fail.</summary>
    SingleRequest = 1 << 10,

    /// <summary>
    /// An interrupted call has had its effect if the gate later finds its task completed. For other tools, the gate may
    /// have seen only one step: a VM's reboot task ends with the VM off, and a migration can first delete snapshots.
    /// </summary>
    EndsWithTask = 1 << 11,

    /// <summary>Needs a user's browser or conversation, or manages schedules.</summary>
    NotSchedulable = 1 << 12,

    /// <summary>Changes a cluster, but cannot be a step of a custom runbook.</summary>
    NotInRunbooks = 1 << 13,

    /// <summary>Rewrites, moves or resizes a guest's volumes, so its plan names the other guests that have them.</summary>
    ChangesVolumes = 1 << 14,

    /// <summary>
    /// On the embedded demo, this ORANGE tool reaches only the simulator, so it needs no passphrase there. Never for a tool
    /// that uses SSH to a demo node, which leads to the machine that runs Jarvis.
    /// </summary>
    StaysInSimulator = 1 << 15,

    /// <summary>Can fix recommendations that do not propose it, so the recommendations of its cluster are checked again after a run.</summary>
    RechecksRecommendations = 1 << 16,

    /// <summary>Changes nothing but snapshots, which Terraform and Ansible do not overwrite.</summary>
    OnlySnapshots = 1 << 20,

    /// <summary>Interrupts a guest by changing its hardware or settings, which Terraform and Ansible can overwrite.</summary>
    Reconfigures = 1 << 21,

    /// <summary>Another tool tells a chat model the same, so the model is not told about this one.</summary>
    NotForModels = 1 << 23,

    /// <summary>Concerns only its caller, so other operators see neither its requests nor its results.</summary>
    Personal = 1 << 24,

    /// <summary>Takes paths of the Proxmox API, so the built-in assistant neither runs nor offers it.</summary>
    NeedsApiKnowledge = 1 << 28,
}

/// <summary>The places that offer only some tools.</summary>
[Flags]
internal enum Audiences
{
    None = 0,

    /// <summary>
    /// Declared with its schema to every chat model that has room for declarations. Each adds about 140 tokens to every
    /// request, so this is only for tools that most requests use or whose arguments need an explanation.
    /// </summary>
    Chat = 1 << 0,

    /// <summary>Listed for the same models with its arguments but no description, which takes about 12 tokens.</summary>
    LargeChat = 1 << 1,

    /// <summary>Listed, with its arguments, for all chat models, also those with a small context.</summary>
    SmallChat = 1 << 2,

    /// <summary>A fix that the report of an investigation can propose.</summary>
    InvestigationFix = 1 << 5,

    /// <summary>A step of custom runbooks, although it does not change a cluster.</summary>
    Runbook = 1 << 6,
}
