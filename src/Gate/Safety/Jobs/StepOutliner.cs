namespace Jarvis.Safety;

/// <summary>Builds the plan of a step from its arguments alone, if it cannot be planned yet or its tool has no plan.</summary>
internal static class StepOutliner
{
    /// <param name="call">The step as it is now.</param>
    /// <param name="guests">The guests that the step can act on, besides its targets.</param>
    /// <param name="note">Says why the step has no exact plan, or null.</param>
    /// <param name="host">Describes the call.</param>
    public static PreparedToolCall Outline(
        PreparedToolCall call,
        IReadOnlyList<TargetState> guests,
        string? note,
        HostDelegates host
    )
    {
        var outline = call.Tool.GetOutline(call.Values, call.Undo is null ? CallOrigin.Caller : CallOrigin.Undo);
        if (outline.NeedsPlan && note is not null)
        {
            throw new InvalidArgumentsException(
                "This action cannot be planned before the earlier steps have run, and its approval needs the exact plan. "
                    + "Request it after this job."
                    + (
                        outline.RemovesAt is null
                            ? ""
                            : " To remove several entries in one job, start with the highest position."
                    ),
                VerdictCode.DenyState
            );
        }

        var planned = call.Targets.Where(t => t.State.Target.Kind is Kind.Guest).Max(t => (Effect?)t.Effect);
        var assumed = outline.Effect ?? planned ?? (call.Tier is Tier.Yellow ? Effect.Changes : Effect.Interrupts);
        List<Touched> targets =
        [
            .. call
                .Targets.Select(touched => Raise(touched, outline.Effect))
                .UnionBy(guests.Select(guest => new Touched(guest, assumed)), touched => touched.State.Target),
        ];
        var named = targets.ConvertAll(touched => NamedTarget.FromState(touched.State));
        var known = call.Plan?.WarningDetails.Where(w =>
            (w.Severity > WarningSeverity.Note || w.Uses is not null) && !IsAboutTarget(w, targets)
        )
            ?? [];
        return call with
        {
            Targets = targets,
            Plan = new()
            {
                Summary = host.Describe(call.Tool.Name, call.CanonicalArguments, named),
                Changes = outline.Changes ?? [.. ArgumentRows.List(call)],
                Blocks = outline.Blocks,
                WithoutSnapshot = outline.WithoutSnapshot,
                WarningDetails =
                [
                    .. known.UnionBy(outline.Warnings, warning => warning.Key ?? warning.Text),
                    .. note is null ? [] : (PlanWarning[])[PlanWarning.Note(note)],
                ],
                Undo = call.Plan?.Undo ?? outline.Undo,
                Subject = call.Plan?.Subject,
                Binds = call.Plan?.Binds ?? [],
                BindsOnlyState = call.Plan?.BindsOnlyState ?? false,
            },
            StateError = null,
        };
    }

    private static Touched Raise(Touched touched, Effect? effect) =>
        touched.State.Target.Kind is Kind.Guest && effect > touched.Effect
            ? touched with
            {
                Effect = effect.Value,
            }
            : touched;

    private static bool IsAboutTarget(PlanWarning warning, List<Touched> targets) =>
        warning.Skipped is { } skipped
        && targets.Exists(touched =>
            touched.State.Target is { Kind: Kind.Guest } guest && guest.Id == $"{skipped.Vmid}"
        );
}
