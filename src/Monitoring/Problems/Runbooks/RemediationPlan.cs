using System.Text.Json.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>The tool call that a runbook would make now, or the reason why it cannot make one.</summary>
internal abstract record RemediationPlan
{
    private RemediationPlan() { }

    /// <summary>The facts that the plan is based on.</summary>
    public IReadOnlyList<Evidence> Evidence { get; init; } = [];

    /// <summary>Other tool calls that would help. Users can run them under their own account.</summary>
    public IReadOnlyList<ProposedCall> Alternatives { get; init; } = [];

    /// <param name="Arguments">The arguments of the runbook's tool, without the cluster.</param>
    /// <param name="LiveDescription">The action in the imperative, without a final period: "Start web (100) on pve1".</param>
    /// <param name="ApprovalReason">
    /// The reason why approval is required at every autonomy level, or null if it is not.
    /// </param>
    public sealed record Call(JsonObject Arguments, LiveText LiveDescription, string? ApprovalReason = null)
        : RemediationPlan
    {
        private const int MaxSummaryLength = 300;

        public string Description => LiveDescription.Text;

        /// <summary>Such as "step 2 of 3 of NAME". Set by a runbook that cannot describe its call itself.</summary>
        public string? Position { get; init; }

        /// <summary>
        /// Returns the description, which is the tool's own sentence if there is a <see cref="Position"/>. Viewers read it,
        /// so it never comes from a plan that can quote free text, such as a command.
        /// </summary>
        public LiveText Describe(ShownPlan? plan) =>
            plan is null || !UsesSummary(plan)
                ? LiveDescription
                : $"{PlainText.Shown(plan.Summary.TrimEnd('.'), MaxSummaryLength)} ({Position})";

        /// <summary>Returns the first clause of the description, or null if it has no further details.</summary>
        public string? GetHeadline(ShownPlan? plan) => plan is not null && UsesSummary(plan) ? plan.Headline : null;

        private bool UsesSummary(ShownPlan plan) =>
            Position is not null && plan.HasOwnSummary && ToolFacts.Get(plan.Tool).Has(ToolTraits.PublicPlan);
    }

    /// <param name="Reason">A complete sentence. The runbook is planned again later.</param>
    public sealed record Blocked(string Reason) : RemediationPlan
    {
        public Blocked(IReadOnlyList<ReasonPart> parts)
            : this(ReasonPart.Join(parts)) => Parts = parts.Any(part => part.IsAdvice) ? parts : null;

        /// <summary>The parts of the reason, if it contains advice.</summary>
        public IReadOnlyList<ReasonPart>? Parts { get; }
    }
}
