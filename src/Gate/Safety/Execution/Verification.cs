namespace Jarvis.Safety;

public enum VerificationState
{
    /// <summary>A read after the change shows the change.</summary>
    Verified,

    /// <summary>The read shows something else, or failed.</summary>
    NotConfirmed,

    /// <summary>Nothing that can be read would show the change.</summary>
    Unverifiable,
}

/// <summary>
/// The result of reading a change back. <c>Detail</c> is a clause that says what was read, or why nothing could be.
/// </summary>
public sealed record Verification
{
    public required VerificationState State { get; init; }
    public required string Detail { get; init; }

    internal bool IsContradiction { get; init; }

    /// <summary>The detail must hold no untrusted text: only fixed words, numbers and validated identifiers.</summary>
    public static Verification Verified(string detail) => new() { State = VerificationState.Verified, Detail = detail };

    /// <summary>The read shows that the change did not happen. This fails the run.</summary>
    public static Verification Contradicted(string detail) => NotConfirmed(detail) with { IsContradiction = true };

    /// <summary>The read shows neither the change nor its absence, such as a job that is still running.</summary>
    public static Verification NotConfirmed(string detail) =>
        new() { State = VerificationState.NotConfirmed, Detail = detail };

    /// <summary>The reason must hold no untrusted text.</summary>
    public static Verification Unverifiable(string reason) =>
        new() { State = VerificationState.Unverifiable, Detail = reason };

    /// <summary>Verified if the read matches, and otherwise contradicted. The detail says what was read.</summary>
    public static Verification FromRead(bool matches, string detail) =>
        matches ? Verified(detail) : Contradicted(detail);

    public bool Contradicts() => IsContradiction;

    /// <summary>Restores what is not stored: a run that did not complete has a verification only if it was contradicted.</summary>
    internal Verification AsStored(bool completed) => this with { IsContradiction = !completed };

    /// <summary>Returns a sentence, such as "Verified: web (100) is running."</summary>
    public string Describe() =>
        State switch
        {
            VerificationState.Verified => $"Verified: {Detail}.",
            VerificationState.NotConfirmed => $"Not confirmed: {Detail}.",
            _ => $"Cannot be verified: {Detail}.",
        };
}
