using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>
/// Plans the steps of one job in order. It does not predict what a step does: a step that earlier ones make impossible to
/// plan now is outlined from its arguments, and planned when its turn comes.
/// </summary>
internal sealed class StepPlanner(
    HostDelegates host,
    ToolCallPreparer preparer,
    IReadOnlyList<JobStepCall> calls,
    string? defaultCluster
)
{
    /// <summary>The argument in which a tool that creates a guest takes its VMID.</summary>
    private const string NewVmidArgument = "new_vmid";

    private const int MaxParallelSteps = 10;

    private readonly List<Task<PreparedToolCall>> _plannedAhead = [];
    private readonly List<PreparedStep> _steps = [];
    private readonly HashSet<Target> _changed = [];
    private readonly HashSet<int> _reservedVmids = [.. calls.Select(ReadRequestedVmid).OfType<int>()];

    public IReadOnlyList<PreparedStep> Steps => _steps;

    private IEnumerable<TargetState> NewGuests => _steps.Select(step => step.NewGuest).OfType<TargetState>();

    private IEnumerable<string> ChangedVmids => _changed.Where(t => t.Kind is Kind.Guest).Select(t => t.Id);

    /// <summary>
    /// Plans the first steps concurrently. A step's own plan depends on earlier steps only through the guests that they
    /// create. Failures are left for <see cref="AddAsync"/>, so that the first one in the job's order is reported.
    /// </summary>
    public async Task PlanAheadAsync(IEnumerable<Tool> tools, CancellationToken cancellationToken)
    {
        // ORANGE plans can run commands on their targets, and those for many guests read concurrently by themselves.
        var independent = tools.TakeWhile(tool =>
            tool.Tier is not Tier.Orange && !tool.PlansManyGuests && !CreatesGuest(tool)
        );
        foreach (var batch in independent.Zip(calls).Chunk(MaxParallelSteps))
        {
            _plannedAhead.AddRange(batch.Select(step => PrepareAsync(step.First, step.Second.Args, cancellationToken)));
            Task all = Task.WhenAll(_plannedAhead);
            await all.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!all.IsCompletedSuccessfully)
            {
                return;
            }
        }
    }

    /// <exception cref="InvalidArgumentsException">The step is invalid.</exception>
    public async Task<PreparedStep> AddAsync(Tool tool, ToolArguments args, CancellationToken cancellationToken)
    {
        var plannedAhead = _plannedAhead.ElementAtOrDefault(_steps.Count);
        var call = await (plannedAhead ?? PrepareAsync(tool, args, cancellationToken));
        SecretRules.RequireNone(call, "job");
        var newGuest = GetNewGuest(call);
        List<Touched> targets = [];
        foreach (var touched in call.Targets)
        {
            targets.Add(await ReadExactlyAsync(touched, cancellationToken));
        }

        if (newGuest is not null)
        {
            targets.Add(new(newGuest, Effect.Adds));
        }

        var outline = tool.IsGeneral ? tool.GetOutline(call.Values) : null;
        foreach (var (query, effect) in call.Plan is null ? outline?.Targets ?? [] : [])
        {
            var states = await FindAsync(query with { Effect = effect }, cancellationToken);
            targets.AddRange(
                ScopeRules.Filter(states, AmbientScope.Current).Select(state => new Touched(state, effect))
            );
        }

        var named = await FindGuestsAsync(
            call,
            GuestReferences.Find(call).Select(guest => TargetVisitor.ToText(guest)),
            cancellationToken
        );
        var step = new PreparedStep(call with { Targets = targets })
        {
            NamedGuests = named,
            NewGuest = newGuest,
            Item = outline?.Item,
            RemovesAt = outline?.RemovesAt,
        };
        step = await DeferIfNeededAsync(step, cancellationToken);
        _steps.Add(step);
        _changed.UnionWith(step.ChangedTargets);
        return step;
    }

    private static bool CreatesGuest(Tool tool) => tool.Parameters.Members.Any(m => m.Name == NewVmidArgument);

    private static int? ReadRequestedVmid(JobStepCall call) =>
        JsonNode.Parse(call.Args.Json)![NewVmidArgument] is JsonValue value && value.TryGetValue(out int vmid)
            ? vmid
            : null;

    private async Task<PreparedToolCall> PrepareAsync(
        Tool tool,
        ToolArguments args,
        CancellationToken cancellationToken
    )
    {
        var arguments = JsonNode.Parse(args.Json)!;
        var members = tool.Parameters.Members;
        if (defaultCluster is not null && members.FirstOrDefault(m => m.Type == typeof(ClusterKey)) is { } cluster)
        {
            arguments[cluster.Name] ??= defaultCluster;
        }

        var stepPreparer = preparer.WithHost(host with { Find = FindAsync });
        var call = await stepPreparer.PrepareStepAsync(
            tool,
            Encoding.UTF8.GetBytes(arguments.ToJsonString()),
            cancellationToken
        );
        if (!CreatesGuest(tool) || arguments[NewVmidArgument] is not null)
        {
            return call;
        }

        // Proxmox would suggest the same VMID to every step, and later steps must be bound to one.
        var vmid = await host.FindFreeVmid(call.Cluster, _reservedVmids, cancellationToken);
        _reservedVmids.Add(vmid);
        arguments[NewVmidArgument] = vmid;
        return await stepPreparer.PrepareStepAsync(
            tool,
            Encoding.UTF8.GetBytes(arguments.ToJsonString()),
            cancellationToken
        );
    }

    /// <summary>Also finds the guests that earlier steps create.</summary>
    private async ValueTask<IReadOnlyList<TargetState>> FindAsync(
        TargetQuery query,
        CancellationToken cancellationToken
    )
    {
        var planned = NewGuests
            .Where(guest => query.Kind is Kind.Guest && (query.Cluster ?? guest.Target.Cluster) == guest.Target.Cluster)
            .Where(guest => guest.Target.Id == query.Text || guest.Name == query.Text);
        return [.. planned.UnionBy(await host.Find(query, cancellationToken), state => state.Target)];
    }

    private TargetState? GetNewGuest(PreparedToolCall call)
    {
        if (call.GetArgument(NewVmidArgument) is not VmId vmid)
        {
            return null;
        }

        var target = new Target(call.Cluster, Kind.Guest, vmid.ToString());
        if (NewGuests.Any(guest => guest.Target == target))
        {
            throw new InvalidArgumentsException($"An earlier step already creates {target}.");
        }

        // The new guest can inherit the pool and the tags of its source, and a caller's scope can depend on them.
        var source = call.Targets.FirstOrDefault(touched => touched.State.Target.Kind is Kind.Guest)?.State;
        return new()
        {
            Target = target,
            Name = call.GetArgument("name") as string ?? "",
            Node = (call.GetArgument("target_node") ?? call.GetArgument("node"))?.ToString() ?? source?.Node,
            Pool = call.GetArgument("pool") as string ?? source?.Pool,
            Tags = source?.Tags ?? [],
            Fingerprint = "",
            IsPlanned = true,
        };
    }

    // The fingerprint for a read is a different one, and has no identity.
    private async Task<Touched> ReadExactlyAsync(Touched touched, CancellationToken cancellationToken)
    {
        var target = touched.State.Target;
        if (touched.Effect > Effect.Reads || target.Kind is not Kind.Guest)
        {
            return touched;
        }

        var query = new TargetQuery(Kind.Guest, target.Id, target.Cluster) { Effect = Effect.Changes };
        return await FindAsync(query, cancellationToken) is [var state] ? touched with { State = state } : touched;
    }

    private async Task<List<TargetState>> FindGuestsAsync(
        PreparedToolCall call,
        IEnumerable<string> names,
        CancellationToken cancellationToken
    )
    {
        var cluster = call.Values.OfType<ClusterKey>().Select(key => key.Value).FirstOrDefault();
        List<TargetState> guests = [];
        foreach (var name in names.Distinct(StringComparer.Ordinal))
        {
            var query = new TargetQuery(Kind.Guest, name, cluster) { Effect = Effect.Changes };
            if (ScopeRules.Filter(await FindAsync(query, cancellationToken), AmbientScope.Current) is [var guest])
            {
                guests.Add(guest);
            }
        }

        return guests;
    }

    private async Task<PreparedStep> DeferIfNeededAsync(PreparedStep step, CancellationToken cancellationToken)
    {
        var call = step.Call;
        var sharing = _steps.FindAll(earlier =>
            SharesBoundState(earlier.Call.Plan, call.Plan)
            || (step.Item is not null && step.Item == earlier.Item && !(step.RemovesAt < earlier.RemovesAt))
        );
        // A general tool can create or remove what any other step needs, without having it as a target.
        var followsGeneralChange = _steps.Exists(earlier => earlier.Call.Tool.IsGeneral || call.Tool.IsGeneral);
        var leftOut = await FindGuestsAsync(
            call,
            ListLeftOutVmids(call.Plan).Intersect(ChangedVmids),
            cancellationToken
        );
        List<TargetState> candidates =
        [
            .. await FindSelectableGuestsAsync(step, cancellationToken),
            .. leftOut,
            .. sharing.SelectMany(earlier => earlier.NamedGuests),
        ];
        var hasChangedBlocker = call.StateErrorBlocker is { } blocker && _changed.Contains(blocker);
        List<TargetState> states = [.. call.Targets.Select(touched => touched.State), .. candidates];
        var hasChangedTarget = states.Exists(IsChanged);
        var isDependent = hasChangedTarget || hasChangedBlocker || sharing.Count > 0 || followsGeneralChange;
        var isOutdated = leftOut.Count + sharing.Count > 0 || states.Exists(s => s.IsPlanned && s != step.NewGuest);
        isOutdated |= hasChangedTarget && call.Tool.GetOutline(call.Values) is { Blocks.Count: > 0 };
        var isDeferred = call.StateErrorKind switch
        {
            StateErrorKind.AlreadyDone => true,
            StateErrorKind.MissingSetting => followsGeneralChange,
            StateErrorKind.Permanent => false,
            _ => isDependent && (call.StateError is not null || isOutdated),
        };
        var listsArguments = isDeferred || call is { Plan: null, StateError: null };
        var note = (isDeferred, isDependent) switch
        {
            (false, _) => null,
            (true, true)
                when call.StateErrorKind is StateErrorKind.Changeable or StateErrorKind.MissingSetting && !isOutdated =>
                $"This step is checked when its turn comes. An earlier step must resolve this: {call.StateError}",
            (true, true) => "This step depends on an earlier one, so it is checked when its turn comes.",
            (true, false) => "There is nothing to do right now. The step is skipped if that still holds at its turn.",
        };

        // A tool without a target of its own binds the state of something else, such as a backup job.
        var hasOwnTarget = call.Tool.Parameters.Members.Any(member => member.Target is not null);
        return step with
        {
            Call = listsArguments ? StepOutliner.Outline(call, isDeferred ? candidates : [], note, host) : call,
            IsDeferred = isDeferred,
            ListsArguments = listsArguments,
            HasChangedBinds =
                sharing.Count > 0
                || (hasChangedTarget && (hasOwnTarget || call.Plan is null))
                || ((followsGeneralChange || hasChangedBlocker) && call.Plan is null),
        };
    }

    /// <summary>Returns the guests that can become targets of the step because of earlier steps.</summary>
    private async Task<IEnumerable<TargetState>> FindSelectableGuestsAsync(
        PreparedStep step,
        CancellationToken cancellationToken
    )
    {
        var call = step.Call;
        if (call.Targets.Count > 0)
        {
            return step.NamedGuests.Where(IsChanged);
        }

        // A selector that has no match in the right state yet can get one only from an earlier step.
        return step.NamedGuests.Count == 0 && call.StateError is not null && GuestReferences.Accepts(call.Tool)
            ? await FindGuestsAsync(call, ChangedVmids, cancellationToken)
            : step.NamedGuests;
    }

    private static IEnumerable<string> ListLeftOutVmids(Plan? plan) =>
        (plan?.WarningDetails ?? [])
            .Select(warning => warning.Skipped?.Vmid)
            .OfType<int>()
            .Concat(plan?.Excludes ?? [])
            .Select(vmid => vmid.ToString(CultureInfo.InvariantCulture));

    private bool IsChanged(TargetState state) => _changed.Contains(state.Target);

    // Two steps on one item that is not a target, such as a backup job.
    private static bool SharesBoundState(Plan? earlier, Plan? later) =>
        later is { BindsOnlyState: true }
        && earlier is { BindsOnlyState: true, Subject: { } subject }
        && subject == later.Subject
        && earlier.Binds.Intersect(later.Binds).Any();
}
