namespace Jarvis.Safety;

public enum TargetOutcome
{
    Done,

    /// <summary>The target was already in the requested state.</summary>
    NothingToDo,

    /// <summary>The target was left out on purpose, such as a protected guest. It does not count toward the result.</summary>
    Excluded,

    /// <summary>The target needed the change, which was not attempted.</summary>
    Skipped,
    Failed,

    /// <summary>The target got only a part of its change, such as a step of a job that has targets of its own.</summary>
    PartlyDone,

    /// <summary>The change failed and was rolled back.</summary>
    Undone,
    Unknown,
}

/// <summary>What a run did to one of its targets.</summary>
/// <param name="Target">A label such as "web (100)". It identifies the target, and holds no untrusted text.</param>
/// <param name="Outcome">The state of the change at the end of the run.</param>
/// <param name="Detail">A clause with the new state, the error or the reason. It can contain untrusted text.</param>
public sealed record TargetResult(string Target, TargetOutcome Outcome, string? Detail)
{
    public static TargetResult Done(string target, string? detail = null) => new(target, TargetOutcome.Done, detail);

    public static TargetResult NothingToDo(string target, string? detail = null) =>
        new(target, TargetOutcome.NothingToDo, detail);

    public static TargetResult Excluded(string target, string reason) => new(target, TargetOutcome.Excluded, reason);

    public static TargetResult Skipped(string target, string? reason = null) =>
        new(target, TargetOutcome.Skipped, reason);

    public static TargetResult Failed(string target, string error) => new(target, TargetOutcome.Failed, error);

    public static TargetResult PartlyDone(string target, string error) => new(target, TargetOutcome.PartlyDone, error);

    public static TargetResult Undone(string target, string error) => new(target, TargetOutcome.Undone, error);

    public static TargetResult Unknown(string target, string reason) => new(target, TargetOutcome.Unknown, reason);
}
