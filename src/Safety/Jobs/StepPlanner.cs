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

    private readonly List<PreparedStep> _steps = [];
    private readonly HashSet<Target> _changed = [];
    private readonly HashSet<int> _reservedVmids = [.. calls.Select(ReadRequestedVmid).OfType<int>()];

    public IReadOnlyList<PreparedStep> Steps => _steps;

    private IEnumerable<TargetState> NewGuests => _steps.Select(step => step.NewGuest).OfType<TargetState>();

    private IEnumerable<string> ChangedVmids => _changed.Where(t => t.Kind is Kind.Guest).Select(t => t.Id);

    /// <exception cref="InvalidArgumentsException">The step is invalid.</exception>
    public async Task<PreparedStep> AddAsync(Tool tool, ToolArguments args, CancellationToken cancellationToken)
    {
        var call = await PrepareAsync(tool, args, cancellationToken);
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

        var named = await FindGuestsAsync(
            call,
            GuestReferences.Find(call).Select(guest => TargetVisitor.ToText(guest)),
            cancellationToken
        );
        var step = new PreparedStep(call with { Targets = targets }) { NamedGuests = named, NewGuest = newGuest };
        step = await DeferIfNeededAsync(step, cancellationToken);
        _steps.Add(step);
        _changed.UnionWith(step.ChangedTargets);
        return step;
    }

    private static int? ReadRequestedVmid(JobStepCall call) =>
        JsonNode.Parse(call.Args.Json)![NewVmidArgument] is JsonValue value && value.TryGetValue(out int vmid)
            ? vmid
            : null;

    private static object? GetArgument(PreparedToolCall call, string name) =>
        call.Tool.Parameters.Members.Zip(call.Values).FirstOrDefault(pair => pair.First.Name == name).Second;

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
        var call = await stepPreparer.PrepareAsync(
            tool,
            Encoding.UTF8.GetBytes(arguments.ToJsonString()),
            cancellationToken
        );
        if (!members.Any(m => m.Name == NewVmidArgument) || arguments[NewVmidArgument] is not null)
        {
            return call;
        }

        // Proxmox would suggest the same VMID to every step, and later steps must be bound to one.
        var vmid = await host.FindFreeVmid(call.Cluster, _reservedVmids, cancellationToken);
        _reservedVmids.Add(vmid);
        arguments[NewVmidArgument] = vmid;
        return await stepPreparer.PrepareAsync(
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
        if (GetArgument(call, NewVmidArgument) is not VmId vmid)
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
            Name = GetArgument(call, "name") as string ?? "",
            Node = (GetArgument(call, "target_node") ?? GetArgument(call, "node"))?.ToString() ?? source?.Node,
            Pool = source?.Pool,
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
        var skippedVmids = (call.Plan?.WarningDetails ?? [])
            .Select(warning => warning.Skipped?.Vmid.ToString(CultureInfo.InvariantCulture))
            .OfType<string>();
        var skipped = await FindGuestsAsync(call, skippedVmids.Intersect(ChangedVmids), cancellationToken);

        // A selector that has no match in the right state yet can get one only from an earlier step.
        var hasOwnTargets = call.Targets.Count > 0;
        var candidates = hasOwnTargets ? step.NamedGuests.Where(IsChanged).ToList() : [.. step.NamedGuests];
        if (
            !hasOwnTargets
            && candidates.Count == 0
            && call.StateError is not null
            && GuestReferences.Accepts(call.Tool)
        )
        {
            candidates = await FindGuestsAsync(call, ChangedVmids, cancellationToken);
        }

        candidates.AddRange(skipped);
        List<TargetState> states = [.. call.Targets.Select(touched => touched.State), .. candidates];
        var isDependent = states.Exists(IsChanged) || SharesBoundState(call);
        var usesNewGuest = states.Exists(state => state.IsPlanned && state != step.NewGuest);
        var isDeferred = call.StateErrorKind switch
        {
            StateErrorKind.AlreadyDone => true,
            StateErrorKind.Permanent => false,
            _ => isDependent && (call.StateError is not null || skipped.Count > 0 || usesNewGuest),
        };
        var isUnplanned = call is { Plan: null, StateError: null };
        var note = (isDeferred, isDependent) switch
        {
            (false, _) => null,
            (true, true) => "This step depends on an earlier one, so it is checked when its turn comes.",
            (true, false) => $"This step will be skipped. {call.StateError}",
        };
        return step with
        {
            Call =
                isDeferred || isUnplanned ? StepOutliner.Outline(call, isDeferred ? candidates : [], note, host) : call,
            IsDeferred = isDeferred,
            ListsArguments = isDeferred || isUnplanned,
            IsDependent = isDependent,
        };
    }

    private bool IsChanged(TargetState state) => _changed.Contains(state.Target);

    // Two edits of one item that is not a target, such as a backup job.
    private bool SharesBoundState(PreparedToolCall call) =>
        call.Plan is { BindsOnlyState: true } plan
        && _steps.Exists(earlier => earlier.Call.Plan?.Binds.Intersect(plan.Binds).Any() is true);
}
