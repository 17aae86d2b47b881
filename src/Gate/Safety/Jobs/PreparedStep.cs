namespace Jarvis.Safety;

/// <summary>A step of a job that is not yet authorized.</summary>
internal sealed record PreparedStep(PreparedToolCall Call)
{
    /// <summary>Whether the step cannot be planned before its turn, so that its plan only has an outline.</summary>
    public bool IsDeferred { get; init; }

    /// <summary>Whether the changes in the plan are the step's arguments, because the tool has not planned it.</summary>
    public bool ListsArguments { get; init; }

    /// <summary>Whether an earlier step changes the state that this step's plan binds.</summary>
    public bool HasChangedBinds { get; init; }

    /// <summary>The guests in the arguments, also those that are not targets.</summary>
    public IReadOnlyList<TargetState> NamedGuests { get; init; } = [];

    /// <inheritdoc cref="StepOutline.Item"/>
    public string? Item { get; init; }

    /// <inheritdoc cref="StepOutline.RemovesAt"/>
    public int? RemovesAt { get; init; }

    /// <summary>The guest that the step creates, or null.</summary>
    public TargetState? NewGuest { get; init; }

    /// <summary>The targets and dependents whose state the step can change.</summary>
    public IEnumerable<Target> ChangedTargets =>
        Call
            .Targets.Where(touched => touched.Effect > Effect.Reads || Call.Tool.Waits is WaitKind.Task)
            // A new guest does not change the node and the storage that receive it.
            .Where(touched => NewGuest is null || touched.State.Target.Kind is Kind.Guest)
            .SelectMany(touched =>
                (touched.Effect >= Effect.Interrupts ? touched.State.Holds : []).Prepend(touched.State)
            )
            .Select(state => state.Target);

    /// <summary>Changes with what the step acts on and binds. <see cref="ApprovalBasis"/> has the state of its targets.</summary>
    public string Fingerprint =>
        PreparedToolCall.Hash(
            string.Join(
                '\n',
                [
                    $"{IsDeferred}",
                    .. Call.Targets.Select(touched => $"{touched.State.Target}|{touched.Effect}"),
                    .. Call.Plan?.Binds ?? [],
                ]
            )
        );

    /// <summary>Returns the side effects and the warnings about data loss, none of which a step may gain.</summary>
    public static IEnumerable<(string Key, string Text)> ListRisks(PreparedToolCall call) =>
        call
            .Surroundings.Concat(call.Plan?.WarningDetails ?? [])
            .Where(warning => warning.Severity is WarningSeverity.DataLoss)
            .Select(warning => (warning.Key ?? warning.Text, warning.Text))
            .Concat(call.Consequences.Select(consequence => (consequence.Text, consequence.Text)));
}
