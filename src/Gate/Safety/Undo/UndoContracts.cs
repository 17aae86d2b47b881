namespace Jarvis.Safety;

/// <summary>The call that reverses a run, with its arguments as JSON.</summary>
public sealed record ReverseCall(string Tool, string Arguments)
{
    /// <summary>
    /// The argument in which an undo names the audit ID of the run that it reverses. The gate reads it, and no tool
    /// declares it.
    /// </summary>
    public const string RunArgument = "undo_of";
}

/// <summary>A part of the state that a run has left, and that its undo would overwrite or relies on.</summary>
/// <param name="Key">Names the part, and is the same for every call that works on it.</param>
/// <param name="Value">The state. Only its hash is stored.</param>
/// <param name="Change">Says that the value differs, as a clause: "web (101) was migrated".</param>
public sealed record UndoFact(string Key, string Value, string Change)
{
    /// <summary>Whether the value tells a guest from a later one with its VMID. It is never updated.</summary>
    public bool IsIdentity { get; init; }

    /// <summary>Whether the undo can run in this state, whatever the run has left.</summary>
    public bool AllowsUndo { get; init; }
}
