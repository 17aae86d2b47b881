using System.Text;

namespace Jarvis.Safety;

/// <summary>The call that a schedule request would run later, and the approval that the request would issue.</summary>
internal sealed record PreparedSchedule(Tool Tool, ScheduleApproval Approval);

/// <summary>
/// Gives a call that creates a schedule the tier, targets and plan of the scheduled call, so that the gate and the
/// approver evaluate what will run.
/// </summary>
internal sealed class ScheduleRequestPreparer(
    ToolCatalogue catalog,
    HostDelegates host,
    Func<PreparedToolCall, string?> findSecret
)
{
    /// <exception cref="InvalidArgumentsException">The call cannot be scheduled.</exception>
    public async Task<PreparedToolCall> PrepareAsync(
        PreparedToolCall request,
        ScheduledCall scheduled,
        Func<Tool, ReadOnlyMemory<byte>, CancellationToken, Task<PreparedToolCall>> prepare,
        CancellationToken cancellationToken
    )
    {
        var tool = FindSchedulableTool(scheduled.Tool);
        var call = await PrepareCallAsync(tool, scheduled.Arguments, prepare, cancellationToken);
        var approval = tool.RunsJob
            ? await CreateJobApprovalAsync(call, cancellationToken)
            : await CreateApprovalAsync(call, cancellationToken);
        var run = DescribeRun(call);
        var plan = MergePlans(request.Plan!, run, approval);
        RequireCompleteSummary(call, plan);
        var tier = call.Tier is Tier.Yellow ? Tier.Red : call.Tier;
        return request with
        {
            Schedule = new PreparedSchedule(tool, approval),
            Tier = tier,
            EscalationReason =
                tier is Tier.Red
                    ? null
                    : call.EscalationReason ?? $"the scheduled action {scheduled.Title ?? tool.Name} has this tier",
            Targets = [.. request.Targets, .. call.Targets],
            Plan = plan,
            Steps = run.Steps,
        };
    }

    private async Task<ScheduleApproval> CreateApprovalAsync(
        PreparedToolCall call,
        CancellationToken cancellationToken
    ) =>
        new()
        {
            Tool = call.Tool.Name,
            Arguments = WithCluster(call),
            Tier = call.Tier,
            Guests = await PinGuestsAsync(call, cancellationToken),
            Binds = call.Plan?.OnSchedule?.Binds,
            IsSimulated = call.Tier is Tier.Orange && SimulationRules.Covers(call, host),
        };

    private async Task<ScheduleApproval> CreateJobApprovalAsync(
        PreparedToolCall job,
        CancellationToken cancellationToken
    )
    {
        List<ScheduleApproval> steps = [];
        foreach (var step in job.Steps)
        {
            if (step.Call.Tool.UserOnly)
            {
                throw new InvalidArgumentsException(
                    $"Step {steps.Count + 1} cannot be scheduled: only a signed-in user can request it."
                )
                {
                    Argument = "args",
                };
            }

            steps.Add(await CreateApprovalAsync(step.Call, cancellationToken));
        }

        return new()
        {
            Tool = job.Tool.Name,
            Arguments = WithCluster(JobPreparer.WithStepArguments(job, steps.Select(step => step.Arguments))),
            Tier = job.Tier,
            Guests = [.. steps.SelectMany(step => step.Guests).Distinct()],
            Steps = steps,
        };
    }

    private Tool FindSchedulableTool(string name)
    {
        var tool = catalog.Find(name);
        var problem = tool switch
        {
            null => $"There is no tool named {PlainText.Shown(name, 60)}.",
            { Tier: Tier.Green } => "This action is read-only, so there is nothing to schedule.",
            { UserOnly: true } => "This action cannot be scheduled: only a signed-in user can request it.",
            _ when tool.Parameters.Members.Any(m => m.Type == typeof(ToolArguments)) =>
                "A schedule cannot create schedules.",
            _ => null,
        };
        return problem is null ? tool! : throw new InvalidArgumentsException(problem) { Argument = "tool" };
    }

    private async Task<PreparedToolCall> PrepareCallAsync(
        Tool tool,
        string arguments,
        Func<Tool, ReadOnlyMemory<byte>, CancellationToken, Task<PreparedToolCall>> prepare,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var call = await prepare(tool, Encoding.UTF8.GetBytes(arguments), cancellationToken);
            if (findSecret(call) is { } argument)
            {
                throw new InvalidArgumentsException(
                    $"The argument {argument} contains a secret, which a schedule cannot store."
                );
            }

            SecretRules.RequireNone(call, "schedule");

            // The state of a target can change before the first run. An invalid argument stays invalid.
            return call is { StateError: { } error, StateErrorArgument: not null }
                ? throw new InvalidArgumentsException(PlainText.Joined(error, 500), VerdictCode.DenyState)
                {
                    Cause = call.StateErrorCause,
                }
                : call;
        }
        catch (InvalidArgumentsException e)
        {
            e.Argument = "args";
            throw;
        }
    }

    // The summary shows a command or a file's content, and the approver must see all of it.
    private static void RequireCompleteSummary(PreparedToolCall call, Plan plan)
    {
        if (call.Tier is Tier.Orange && PlanRenderer.IsTooLong(plan.Summary))
        {
            throw new InvalidArgumentsException(
                $"The call is too long to review: its plan can show {PlanRenderer.MaxOrangeSummaryLength} characters. "
                    + "Shorten the arguments."
            )
            {
                Argument = "args",
            };
        }
    }

    // A selector without a cluster must not apply to a cluster that is added later.
    private string WithCluster(PreparedToolCall call)
    {
        var cluster = call.Cluster.Length > 0 ? call.Cluster : host.FindOnlyCluster();
        object?[] values = [.. call.Values];
        foreach (var (index, member) in call.Tool.Parameters.Members.Index())
        {
            if (member.Type == typeof(ClusterKey) && values[index] is null)
            {
                values[index] = ClusterKey.TryParse(cluster ?? "", out var key)
                    ? key
                    : throw new InvalidArgumentsException(
                        $"Add {member.Name} to args, because the scheduled call has no target right now."
                    )
                    {
                        Argument = "args",
                    };
            }
        }

        return PreparedToolCall.Canonicalize(call.Tool, values, call.Undo);
    }

    /// <summary>
    /// Pins the guests that the call changes, and those that a selector names but skips in their current state. The
    /// guests of a node operation are not pinned, because they come and go.
    /// </summary>
    private async Task<IReadOnlyList<PinnedGuest>> PinGuestsAsync(
        PreparedToolCall call,
        CancellationToken cancellationToken
    )
    {
        var changesNode = call.Targets.Any(t => t is { State.Target.Kind: Kind.Node, Effect: > Effect.Adds });
        var guests = call
            .Targets.Where(t => !changesNode && t is { State.Target.Kind: Kind.Guest, Effect: > Effect.Reads })
            .Select(t => t.State)
            .Where(guest => !guest.IsPlanned)
            .ToList();
        var cluster = call.Values.OfType<ClusterKey>().Select(key => key.Value).FirstOrDefault();
        foreach (var guest in GuestReferences.Find(call))
        {
            var query = new TargetQuery(Kind.Guest, TargetVisitor.ToText(guest), cluster) { Effect = Effect.Changes };
            if (ScopeRules.Filter(await host.Find(query, cancellationToken), AmbientScope.Current) is [var named])
            {
                guests.Add(named);
            }
        }

        return
        [
            .. guests
                .DistinctBy(guest => guest.Target)
                .Select(guest => new PinnedGuest(
                    guest.Target,
                    guest.Identity
                        ?? throw new InvalidArgumentsException(
                            $"Cannot identify {guest.Target}, so a later guest with its ID could not be detected.",
                            VerdictCode.DenyState
                        )
                )),
        ];
    }

    /// <summary>
    /// Returns the call with the plan of a scheduled run. If the present state allows no plan, the warnings of the
    /// tool's outline stand in for it.
    /// </summary>
    private static PreparedToolCall DescribeRun(PreparedToolCall call)
    {
        var outline = call.Plan is null ? call.Tool.GetOutline(call.Values) : null;
        return call with
        {
            Plan = call.Plan?.OnSchedule ?? call.Plan,
            Surroundings =
            [
                .. call.Surroundings.Where(warning => warning.Cause is not CauseCode.RunInProgress),
                .. outline?.Warnings ?? [],
            ],
            Steps = [.. call.Steps.Select(step => step with { Call = DescribeRun(step.Call) })],
        };
    }

    /// <summary>For a call without a plan. The arguments are in the summary, whose length is checked.</summary>
    private string DescribeCall(PreparedToolCall call)
    {
        var targets = call.Targets.Select(touched => NamedTarget.FromState(touched.State)).ToList();
        var action = host.Describe(call.Tool.Name, call.CanonicalArguments, targets);
        var arguments = string.Join("; ", ArgumentRows.List(call).Select(row => row.Describe()));
        return arguments.Length == 0 ? action : $"{action} {arguments}";
    }

    private Plan MergePlans(Plan request, PreparedToolCall call, ScheduleApproval approval)
    {
        // A run whose result already holds has nothing to do, and is not refused.
        var stateError = call.StateErrorKind is StateErrorKind.AlreadyDone ? null : call.StateError;
        var obstacles = call
            .Consequences.Select(c => (Text: (string?)c.Text, Cause: (CauseCode?)CauseCode.SideEffect))
            .Append((Text: stateError, Cause: call.StateErrorCause))
            .Where(obstacle => obstacle.Text is not null);
        var action = call.Plan?.Summary ?? DescribeCall(call);
        return request.Append(action) with
        {
            Subject = call.Plan?.Subject,
            Changes = [.. request.Changes, .. call.Plan?.Changes ?? []],
            Blocks = call.Plan?.Blocks ?? [],
            WarningDetails =
            [
                .. request.WarningDetails,
                .. obstacles.Select(o => new PlanWarning($"A run would be refused right now: {o.Text}")
                {
                    Cause = o.Cause,
                    Severity = o.Cause is CauseCode.PowerState ? WarningSeverity.Note : WarningSeverity.Warning,
                }),
                .. call.Surroundings,
                .. call.Plan?.WarningDetails ?? [],
                .. call.Tool.SnapshotFirst
                    ? (PlanWarning[])[PlanWarning.Note("Each run can leave a safety snapshot (jarvis-…).")]
                    : [],
            ],
            Duration = call.Plan?.Duration,
            Binds =
            [
                .. request.Binds,
                approval.Arguments,
                .. approval.Guests.Select(g => $"{g.Target}|{g.Identity}"),
                .. approval.Binds ?? [],
            ],
        };
    }
}
