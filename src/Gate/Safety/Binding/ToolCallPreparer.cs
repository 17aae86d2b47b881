using System.Collections.Concurrent;

namespace Jarvis.Safety;

/// <summary>
/// Binds arguments, resolves targets, escalates the tier, builds the plan and predicts side effects. Changes nothing.
/// Tools and targets outside the <see cref="AmbientScope"/> are refused before a plan can describe them.
/// </summary>
internal sealed class ToolCallPreparer(
    ToolCatalogue catalog,
    HostDelegates host,
    ScheduleRequestPreparer schedules,
    JobPreparer jobs,
    UndoValidator undos,
    Func<PreparedToolCall, string?> findBlockError,
    TimeSpan timeout,
    TimeProvider time
)
{
    private const int MaxTargets = 500;

    /// <summary>The number of a plan's targets that are resolved concurrently.</summary>
    private const int MaxParallelLookups = 8;

    private const int ManyGuestsTimeoutFactor = 6;

    /// <exception cref="InvalidArgumentsException">
    /// The arguments are invalid, or name a target that does not exist.
    /// </exception>
    public async Task<PreparedToolCall> PrepareAsync(
        Tool tool,
        ReadOnlyMemory<byte> json,
        CancellationToken cancellationToken
    )
    {
        var call = await PrepareStepAsync(tool, json, cancellationToken);
        if (findBlockError(call) is { } error)
        {
            return call.Blocked(error) with { Plan = call.Plan! with { Blocks = [] } };
        }

        return await undos.CheckStateAsync(call, cancellationToken);
    }

    /// <summary>
    /// Leaves out the state that an undo expects, which a job checks for all its steps before the first one changes it.
    /// Does not check the blocks either, because nobody sees those that a deferred step has at its turn.
    /// </summary>
    public async Task<PreparedToolCall> PrepareStepAsync(
        Tool tool,
        ReadOnlyMemory<byte> json,
        CancellationToken cancellationToken
    )
    {
        using var reads = host.ShareReads();
        try
        {
            var call = await PrepareWithStepsAsync(tool, json, cancellationToken);
            return call.Plan?.Schedules is { } scheduled
                ? await schedules.PrepareAsync(call, scheduled, PrepareWithStepsAsync, cancellationToken)
                : call;
        }
        catch (Exception e) when (Verdict.FromException(e) is { } code)
        {
            var type = code is VerdictCode.DenySsrf ? typeof(PublicUrl) : typeof(RemotePath);
            throw new InvalidArgumentsException(e.Message, code)
            {
                Argument = tool.Parameters.Members.Where(m => m.Type == type).ToList() is [var only] ? only.Name : null,
            };
        }
    }

    /// <summary>The refusal of a call whose preparation failed for a reason other than its arguments.</summary>
    public static Verdict TargetsUnreadable(Exception error, OutputPolicy output)
    {
        var reason =
            error is OperationCanceledException
                ? "it did not respond in time. It may be busy with another task. Nothing was changed; try again in a minute."
                : PlainText.Joined(output.Clean(error.Message), 1000);
        return new(VerdictCode.DenyState, $"Cannot check the target's current state: {reason}")
        {
            Cause = (error as IHasCause)?.Cause ?? CauseCode.TargetUnreadable,
            FixCommands = error.GetFixCommands(),
        };
    }

    /// <summary>Returns a preparer that finds its targets through another host.</summary>
    public ToolCallPreparer WithHost(HostDelegates other) =>
        new(catalog, other, schedules, jobs, undos, findBlockError, timeout, time);

    private async Task<PreparedToolCall> PrepareWithStepsAsync(
        Tool tool,
        ReadOnlyMemory<byte> json,
        CancellationToken cancellationToken
    )
    {
        var call = await PrepareCoreAsync(tool, json, cancellationToken);
        return tool.RunsJob ? await jobs.PrepareAsync(call, this, cancellationToken) : call;
    }

    private async Task<PreparedToolCall> PrepareCoreAsync(
        Tool tool,
        ReadOnlyMemory<byte> json,
        CancellationToken cancellationToken
    )
    {
        ScopeRules.RequireTool(host, tool, AmbientScope.Current);
        var planTimeout = tool.PlansManyGuests ? timeout * ManyGuestsTimeoutFactor : timeout;
        using var timeoutSource = new CancellationTokenSource(planTimeout, time);
        using var linkedSource = CancellationTokenSource.CreateLinkedTokenSource(
            cancellationToken,
            timeoutSource.Token
        );
        var (bound, undo) = undos.Bind(tool, json.Span);
        var targets = new List<Touched>();
        var values = await ResolveAsync(tool, bound, targets, linkedSource.Token);
        values = GuestSelection.OmitSelectorForAll(tool, values);
        var selection = GuestSelection.Resolve(tool, values, host);
        // Grants and approvals need the guests. A GREEN read is audited with its selector alone.
        if (selection is not null && tool.Tier > Tier.Green)
        {
            targets.AddRange(selection.Batch.Select(guest => new Touched(guest, Effect.Reads)));
        }

        if (targets.Count == 0 && tool.Tier > Tier.Green && !tool.ClusterWide)
        {
            throw new InvalidArgumentsException("This action requires a target.");
        }

        var escalation = tool.GetEscalation(values);
        var tier = escalation is not null && IsStricter(escalation.Tier, tool.Tier) ? escalation.Tier : tool.Tier;
        // Also plan a call that its arguments escalate to BLACK, because a protected target takes precedence in the
        // verdict.
        var canPlan = tool.Tier < Tier.Black && selection is null && !targets.Exists(t => t.State.IsPlanned);
        var needsPlan = canPlan && (tier > Tier.Green || tool.Waits is not WaitKind.None);
        Planned? planned = null;
        WrongStateException? stateError = null;
        try
        {
            var origin = undo is null ? CallOrigin.Caller : CallOrigin.Undo;
            planned = needsPlan ? await tool.PlanAsync(values, origin, linkedSource.Token) : null;
        }
        catch (WrongStateException e)
        {
            stateError = e;
        }

        var plan = planned?.Plan;
        if (plan is { Touches.Count: > 0 })
        {
            await AddTargetsAsync(targets, plan.Touches, linkedSource.Token);
        }

        var intended = new Intended(tool.Name, targets) { Plan = plan, Tier = tier };
        var isEvaluated = needsPlan && tier is > Tier.Green and < Tier.Black;
        var consequences = isEvaluated ? await host.Foresee(intended, linkedSource.Token) : [];
        var surroundings = Surroundings.None;
        // A request for a schedule gets the surroundings of the call that it schedules.
        if (isEvaluated && stateError is null && plan?.Schedules is null)
        {
            try
            {
                surroundings = await host.Survey(intended, cancellationToken);
            }
            catch (WrongStateException e)
            {
                stateError = e;
            }
        }

        var canonical = PreparedToolCall.Canonicalize(tool, values, undo);
        return new PreparedToolCall
        {
            Tool = tool,
            Values = values,
            CanonicalArguments = canonical,
            Digest = PreparedToolCall.Hash($"{tool.Name}\n{catalog.Version}\n{canonical}"),
            Tier = tier,
            EscalationReason = tier != tool.Tier ? escalation!.Why : null,
            Targets = targets,
            Consequences = [.. consequences, .. surroundings.Consequences],
            Surroundings = surroundings.Warnings,
            Plan = plan is null || undo is null ? plan : undo.Conceal(plan),
            Planned = planned,
            Undo = undo,
            Selection = selection,
            StateError = undo?.Conceal(stateError?.Message) ?? stateError?.Message,
            StateErrorArgument = stateError?.Argument,
            StateErrorCause = stateError?.Cause,
            StateErrorKind = GetKind(stateError),
            StateErrorObstacle = stateError?.Obstacle,
            StateErrorBlocker = stateError?.GetBlocker(),
            StateErrorCommands = stateError?.GetFixCommands(),
        };
    }

    private static StateErrorKind? GetKind(WrongStateException? error) =>
        error?.Cause is CauseCode.MissingPrivilege or CauseCode.SshNotSetUp ? StateErrorKind.Permanent : error?.Kind;

    // ORANGE precedes RED in the enum, but needs the passphrase in addition to an approval.
    public static bool IsStricter(Tier requested, Tier declared) =>
        (requested, declared) switch
        {
            (Tier.Orange, Tier.Red) => true,
            (Tier.Red, Tier.Orange) => false,
            _ => requested > declared,
        };

    private async Task<object?[]> ResolveAsync(
        Tool tool,
        object?[] bound,
        List<Touched> targets,
        CancellationToken cancellationToken
    )
    {
        var clusterIndex = tool
            .Parameters.Members.Index()
            .FirstOrDefault(m => m.Item.Type == typeof(ClusterKey), (-1, null!))
            .Index;
        var cluster = clusterIndex >= 0 ? (bound[clusterIndex] as ClusterKey?)?.Value : null;
        var node =
            tool.Parameters.Members.Index()
                .Where(m => m.Item is { Name: "node" } && m.Item.Type == typeof(NodeName))
                .Select(m => bound[m.Index])
                .FirstOrDefault() as NodeName?;
        var values = await TargetVisitor.ReplaceAsync(tool.Parameters, bound, async (member, value) =>
        {
            var attribute = member.Target!;
            TargetState state;
            try
            {
                state = await AddTargetsAsync(
                    targets,
                    new TargetQuery(
                        attribute.Kind,
                        TargetVisitor.ToText(value),
                        cluster,
                        attribute.OnAnyNode ? null : node?.Value
                    ),
                    attribute.Effect,
                    cancellationToken
                );
            }
            catch (InvalidArgumentsException e) when (tool.Parameters.Members.Contains(member))
            {
                e.Argument = member.Name;
                throw;
            }

            if (state.Target.Cluster.Length > 0)
            {
                cluster ??= state.Target.Cluster;
            }

            return
                value is GuestRef && VmId.TryCreate(long.TryParse(state.Target.Id, out var id) ? id : 0, out var number)
                ? GuestRef.Of(number)
                : value;
        });
        if (
            clusterIndex >= 0
            && values[clusterIndex] is null
            && cluster is not null
            && ClusterKey.TryParse(cluster, out var key)
        )
        {
            values[clusterIndex] = key;
        }

        return values;
    }

    private async Task AddTargetsAsync(
        List<Touched> targets,
        IReadOnlyList<PlannedTarget> planned,
        CancellationToken cancellationToken
    )
    {
        var matches = new ConcurrentDictionary<PlannedTarget, IReadOnlyList<TargetState>>();
        await Parallel.ForEachAsync(
            planned.Distinct(),
            new ParallelOptions { MaxDegreeOfParallelism = MaxParallelLookups, CancellationToken = cancellationToken },
            async (target, cancellationToken) =>
                matches[target] = await host.Find(target.Query with { Effect = target.Effect }, cancellationToken)
        );
        foreach (var target in planned)
        {
            AddTarget(targets, target.Query, target.Effect, matches[target]);
        }
    }

    private async Task<TargetState> AddTargetsAsync(
        List<Touched> targets,
        TargetQuery query,
        Effect effect,
        CancellationToken cancellationToken
    ) => AddTarget(targets, query, effect, await host.Find(query with { Effect = effect }, cancellationToken));

    private static TargetState AddTarget(
        List<Touched> targets,
        TargetQuery query,
        Effect effect,
        IReadOnlyList<TargetState> matches
    )
    {
        matches = ScopeRules.Filter(matches, AmbientScope.Current);
        var label = $"{query.Kind.ToString().ToLowerInvariant()} {PlainText.Shown(query.Text, 100)}";
        if (matches.Count == 0)
        {
            throw new InvalidArgumentsException(
                $"There is no {label}{(query.Cluster is null ? "" : " in " + query.Cluster)}."
            );
        }

        if (matches.Count > 1)
        {
            throw new InvalidArgumentsException(
                $"{label} is ambiguous: it matches "
                    + $"{string.Join(", ", matches.Take(20).Select(ProtectedTargets.Describe))}. Specify the ID and cluster."
            );
        }

        var state = matches[0];
        if (query is { Kind: Kind.Guest, Node: { } node } && state.Node is { } actualNode && node != actualNode)
        {
            throw new InvalidArgumentsException($"The {label} is on {actualNode}, not on {node}.");
        }

        if (targets.Count >= MaxTargets)
        {
            throw new InvalidArgumentsException($"A call can have at most {MaxTargets} targets.");
        }

        ScopeRules.RequireEffect(state, effect, AmbientScope.Current);
        var existingIndex = targets.FindIndex(t => t.State.Target == state.Target);
        if (existingIndex < 0)
        {
            targets.Add(new Touched(state, effect));
        }
        else if (targets[existingIndex].Effect < effect)
        {
            targets[existingIndex] = new Touched(state, effect);
        }

        return state;
    }
}
