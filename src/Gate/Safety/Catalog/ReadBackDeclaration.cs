namespace Jarvis.Safety;

/// <summary>Whether a tool above GREEN reads its effect back.</summary>
public enum ReadBackKind
{
    ReadBack,
    NoReadBack,
    ChangesNothing,
}

/// <summary>What a tool reads back, or the reason why it cannot.</summary>
public sealed record ReadBackDeclaration(ReadBackKind Kind, string Description);

/// <summary>
/// Declares that the tool reads its effect back, with <c>ToolRun.VerifyAsync</c> or <c>ToolRun.Report</c>.
/// A run that does neither is not confirmed.
/// </summary>
/// <param name="description">What is read, such as "the guest's status".</param>
[AttributeUsage(AttributeTargets.Method)]
public sealed class ReadBackAttribute(string description) : Attribute
{
    public string Description { get; } = description;

    /// <summary>Whether a run without a read-back has found nothing to do, and ends with that result.</summary>
    public bool MayChangeNothing { get; set; }
}

/// <summary>Declares that the tool's effect cannot be read back.</summary>
/// <param name="reason">A clause that follows "Cannot be verified:".</param>
[AttributeUsage(AttributeTargets.Method)]
public sealed class NoReadBackAttribute(string reason) : Attribute
{
    public string Reason { get; } = reason;
}

/// <summary>Declares that a tool only reads, and is above GREEN for another reason, such as running a command.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class ChangesNothingAttribute : Attribute;
