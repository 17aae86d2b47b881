using System.Text.Json;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>
/// The facts that an approval or a dry run rests on. <see cref="BasisComparer"/> decides which changes of them matter.
/// Texts that are not redacted are stored as hashes.
/// </summary>
internal sealed partial record ApprovalBasis
{
    private const string NoUndo = "The action cannot be undone.";

    public required Tier Tier { get; init; }
    public required IReadOnlyList<BoundTarget> Targets { get; init; }

    /// <summary>A hash of the values that the plan binds, of its blocks, and of what each step of a job acts on.</summary>
    public required string Binds { get; init; }

    /// <summary>The side effects and the warnings about data loss.</summary>
    public required IReadOnlyList<string> Risks { get; init; }

    /// <summary>The result of <see cref="ListLines"/>.</summary>
    public required IReadOnlyList<string> Lines { get; init; }

    /// <summary>The rendered plan of <see cref="PreparedToolCall.ForApprover"/>, or null.</summary>
    public ShownPlan? ApproverPlan { get; init; }

    public static ApprovalBasis Create(PreparedToolCall call)
    {
        var named = call.Steps.SelectMany(step => step.NamedGuests).Select(guest => new Touched(guest, Effect.Reads));
        var blocks = call.Steps.Select(step => step.Call).Prepend(call).SelectMany(part => part.Plan?.Blocks ?? []);
        string[] binds =
        [
            .. call.Plan?.Binds ?? [],
            .. call.Steps.Select(step => step.Fingerprint),
            .. blocks.Select(block => block.ComputeHash()),
        ];
        return new()
        {
            Tier = call.Tier,
            Targets = [.. call.Targets.UnionBy(named, touched => touched.State.Target).Select(BoundTarget.Create)],
            Binds = PreparedToolCall.Hash(string.Join('\n', binds)),
            Risks = [.. ListRisks(call).Select(risk => risk.Hash)],
            Lines = [.. ListLines(call).Select(line => line.Hash)],
        };
    }

    /// <summary>Returns null for the bare hash that a request of an earlier release has.</summary>
    public static ApprovalBasis? Read(string json) =>
        json.StartsWith('{') ? JsonSerializer.Deserialize(json, SafetyJson.Default.ApprovalBasis) : null;

    public string Serialize() => JsonSerializer.Serialize(this, SafetyJson.Default.ApprovalBasis);

    public static IEnumerable<BoundText> ListRisks(PreparedToolCall call) =>
        ListWithSteps(call, part => PreparedStep.ListRisks(part).Select(risk => new BoundText(risk.Key, risk.Text)));

    /// <summary>Lists the summary, changes, warnings and the lack of an undo, but no notes or figures that drift.</summary>
    public static IEnumerable<BoundText> ListLines(PreparedToolCall call) => ListWithSteps(call, ListOwnLines);

    private static IEnumerable<BoundText> ListOwnLines(PreparedToolCall call)
    {
        var warnings = call
            .Surroundings.Concat(call.Plan?.WarningDetails ?? [])
            .Where(warning => warning.Severity is WarningSeverity.Warning && warning.Uses is null)
            .Where(warning => warning.Cause is not (CauseCode.FreeSpace or CauseCode.RunInProgress));
        BoundText[] summary = call.Plan is { Summary: var text } ? [new(text, text)] : [];
        var rows =
            from change in call.Plan?.Changes ?? []
            select new BoundText(change.Describe(), change.IsUntrusted ? null : change.Describe());
        BoundText[] noUndo = call.Plan is { Undo: null } ? [new(NoUndo, NoUndo)] : [];
        return
        [
            .. summary,
            .. rows,
            .. warnings.Select(warning => new BoundText(warning.Text, warning.Text)),
            .. noUndo,
        ];
    }

    private static IEnumerable<BoundText> ListWithSteps(
        PreparedToolCall call,
        Func<PreparedToolCall, IEnumerable<BoundText>> list
    ) =>
        call
            .Steps.SelectMany((step, index) => list(step.Call).Select(text => text with { Step = index + 1 }))
            .Concat(list(call))
            .Select(text => text.Text is null ? text : text with { Key = OmitGuestNames(text.Key, call) });

    /// <summary>
    /// A plan can have a guest's old name until the next poll, so texts are compared by VMID. A rename itself shows in
    /// the guest's <see cref="TargetState.Condition"/>.
    /// </summary>
    private static string OmitGuestNames(string text, PreparedToolCall call) =>
        GuestName()
            .Replace(text, match =>
            {
                var vmid = match.Groups["vmid"].Value;
                var isTarget = call.Targets.Any(touched =>
                    touched.State.Target.Kind is Kind.Guest && touched.State.Target.Id == vmid
                );
                return isTarget ? $"({vmid})" : match.Value;
            });

    [GeneratedRegex(@"(?<![\w.\-])[\w.\-]+ \((?<vmid>\d+)\)")]
    private static partial Regex GuestName();
}

/// <summary>A text of a plan, and the key by which it is compared. <c>Text</c> is null if it is untrusted.</summary>
internal sealed record BoundText(string Key, string? Text)
{
    public int? Step { get; init; }

    public string Hash => PreparedToolCall.Hash($"{Step}|{Key}");
}

/// <summary>A target as an approval is bound to it.</summary>
internal sealed record BoundTarget
{
    public required Target Target { get; init; }
    public required string Name { get; init; }
    public required Effect Effect { get; init; }
    public required string? Identity { get; init; }

    /// <inheritdoc cref="TargetState.Fingerprint"/>
    public required string Fingerprint { get; init; }

    /// <inheritdoc cref="TargetState.Condition"/>
    public required IReadOnlyList<TargetFact> Condition { get; init; }

    /// <summary>The dependents that the call stops with the target.</summary>
    public required IReadOnlyList<BoundDependent> Dependents { get; init; }

    public static BoundTarget Create(Touched touched)
    {
        var (state, effect) = touched;
        var dependents = effect >= Effect.Interrupts ? state.Holds : [];
        return new()
        {
            Target = state.Target,
            Name = ProtectedTargets.GetName(state),
            Effect = effect,
            Identity = state.Identity,
            Fingerprint = state.Fingerprint,
            Condition = state.Condition,
            Dependents =
            [
                .. dependents
                    .Select(held => new BoundDependent(held.Target, ProtectedTargets.GetName(held)))
                    .OrderBy(held => held.Target.ToString(), StringComparer.Ordinal),
            ],
        };
    }
}

internal sealed record BoundDependent(Target Target, string Name);
