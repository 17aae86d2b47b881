namespace Jarvis.Safety;

/// <summary>A user's decision on a pending approval request.</summary>
public abstract record Decision
{
    private Decision() { }

    /// <summary>Approves the request.</summary>
    /// <param name="Seen">
    /// The digest of the plan that the user reviewed. The approval is refused if it does not match.
    /// </param>
    /// <param name="Keyword">The approval passphrase that the user entered.</param>
    /// <param name="Run">True to run the call immediately; false to run it when its caller repeats it.</param>
    /// <param name="AnswerAtOnce">
    /// True to return as soon as the run has started. The approver then polls for the outcome.
    /// </param>
    public sealed record Approve(
        string? Seen = null,
        string? Keyword = null,
        bool Run = true,
        bool AnswerAtOnce = false
    ) : Decision
    {
        /// <summary>A verified passkey, in place of the keyword.</summary>
        public PasskeyProof? Passkey { get; init; }

        /// <summary>The value that <see cref="ShownPlan.AsksForSecret"/> asks for.</summary>
        public string? Secret { get; init; }

        /// <summary>Whether the consent that <see cref="ShownPlan.AsksForFileConsent"/> asks for applies always.</summary>
        public bool AllowsFilesAlways { get; init; }

        public override string ToString() => nameof(Approve);
    }

    public sealed record Deny(string? Reason = null) : Decision;

    /// <summary>Replaces the arguments of the request. The call is evaluated again and still needs approval.</summary>
    public sealed record Edit(ReadOnlyMemory<byte> ArgumentsJson) : Decision;
}
