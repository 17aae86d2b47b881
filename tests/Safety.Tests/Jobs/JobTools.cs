using System.Collections.Concurrent;
using System.ComponentModel;

namespace Jarvis.Safety.Tests.Jobs;

/// <summary>A tool that runs jobs, and steps that change the state of <see cref="FakeCluster"/>.</summary>
internal sealed class JobTools
{
    private static readonly PlanWarning Erases = PlanWarning.DataLoss("The disk is erased.");

    public FakeCluster Cluster
    {
        get => field ?? throw new InvalidOperationException("The rig has not set its cluster.");
        set;
    }

    /// <summary>Runs with the index of each step, before the gate checks it.</summary>
    public Func<int, Task> BeforeStep { get; set; } = _ => Task.CompletedTask;

    /// <summary>Changes the plan of <c>tune</c>.</summary>
    public Func<Plan, Plan> AdjustPlan { get; set; } = plan => plan;

    public Verification Verification { get; set; } = Verification.Verified("it is tuned");

    public Action DuringStep { get; set; } = () => { };

    public ConcurrentDictionary<int, bool> Stopped { get; } = new();

    public ConcurrentQueue<Caller> Callers { get; } = new();

    [Tool(Tier.Yellow, TimeoutSeconds = 86_400), ClusterWide, Description("Runs a job.")]
    [ReadBack("each step's own", MayChangeNothing = true)]
    public async Task<string> RunJobAsync(
        string title,
        IReadOnlyList<JobStepCall> steps,
        ToolRun run,
        bool? stopAtFailure = null,
        CancellationToken cancellationToken = default
    )
    {
        await run.Job!.RunAsync((_, index, token) => BeforeStep(index).WaitAsync(token), cancellationToken);
        return $"{title}: {steps.Count}";
    }

    [Tool(Tier.Red, Outside = false), Description("Changes a guest."), ReadBack("the guest")]
    public Planned<string> Tune([Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest, int level = 1) =>
        new(AdjustPlan(new() { Summary = $"Tune {guest} to {level}.", Undo = "tune it back" }), (run, _) =>
        {
            Callers.Enqueue(run.Caller);
            run.Report(Verification);
            return Task.FromResult(Change(guest, $"tune {guest.Id} to {level}"));
        });

    [Tool(Tier.Red, Outside = false), Description("Creates a guest.")]
    public string CreateGuest(
        [Target(Kind.Node, Effect = Effect.Adds)] NodeName node,
        string name,
        VmId? newVmid = null
    )
    {
        var vmid = newVmid!.Value.Value;
        Cluster.Guests[vmid] = FakeCluster.Guest(vmid, node.Value, name, []);
        return Cluster.RecordEffect($"create {name} as {vmid}");
    }

    [Tool(Tier.Red, Outside = false), Description("Powers a guest off.")]
    public string PowerOff([Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest)
    {
        Stopped[guest.Id.Value] = true;
        return Change(guest, $"off {guest.Id}");
    }

    [Tool(Tier.Yellow, Outside = false), Description("Powers a guest on.")]
    public Planned<string> PowerOn([Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest) =>
        new(PlanPowerOn(guest), (_, _) =>
        {
            Stopped.TryRemove(guest.Id.Value, out _);
            return Task.FromResult(Change(guest, $"on {guest.Id}"));
        });

    [Tool(Tier.Red, Outside = false, Outline = nameof(OutlineErase))]
    [Description("Erases a stopped guest.")]
    public Planned<string> Erase([Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest) =>
        new(PlanErase(guest), (_, _) => Task.FromResult(Change(guest, $"erase {guest.Id}")));

    [Tool(Tier.Red, Outside = false), Description("Erases a stopped guest, and has no outline.")]
    public Planned<string> Wipe([Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest) =>
        new(PlanErase(guest), (_, _) => Task.FromResult(Change(guest, $"wipe {guest.Id}")));

    [Tool(Tier.Yellow), Description("Probes a stopped guest.")]
    [ChangesNothing]
    public Planned<string> Probe([Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest) =>
        new(PlanPowerOn(guest), (_, _) => Task.FromResult(Cluster.RecordEffect($"probe {guest.Id}")));

    [Tool(Tier.Yellow, Outside = false), Description("Labels a guest.")]
    public string Label([Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest) =>
        Change(guest, $"label {guest.Id}");

    [Tool(Tier.Green, Outside = false, Waits = WaitKind.Check), Description("Waits for a check.")]
    public string WaitForCheck([Target(Kind.Guest)] GuestRef guest)
    {
        DuringStep();
        return Cluster.RecordRead($"check {guest.Id}");
    }

    [Tool(Tier.Green, Outside = false, Waits = WaitKind.Task), Description("Waits for a task.")]
    public string WaitForTask([Target(Kind.Guest)] GuestRef guest)
    {
        DuringStep();
        return Cluster.RecordRead($"task {guest.Id}");
    }

    [Tool(Tier.Red, Outside = false), Description("Replaces the notes, and has an undo.")]
    public Planned<object> SetNotes([Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest, string text) =>
        new(new() { Summary = $"Set the notes to {text}", Changes = [new("Notes", null, text)] }, (_, _) =>
        {
            var before = Cluster.GuestNotes.GetValueOrDefault(guest.Id.Value, "");
            Cluster.GuestNotes[guest.Id.Value] = text;
            Change(guest, $"notes {guest.Id}");
            var undo = new { tool = "set_notes", args = new { guest = guest.Id.Value, text = before } };
            return Task.FromResult<object>(new { undo });
        });

    [Tool(Tier.Red, Outside = false), Description("Publishes a text.")]
    public string PostNotes([Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest, string text) =>
        Change(guest, $"post {text}");

    [Tool(Tier.Orange, Outside = false, CanIncludeProtected = true), Description("Cuts the power of a guest.")]
    public string CutPower([Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest) =>
        Change(guest, $"cut {guest.Id}");

    [Tool(Tier.Orange, Outside = false), Description("Stops a guest in a power cut.")]
    public string RunPowerPlan([Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest) => CutPower(guest);

    private static StepOutline OutlineErase() => new() { Warnings = [Erases] };

    private Plan PlanPowerOn(GuestRef guest) =>
        Stopped.ContainsKey(guest.Id.Value)
            ? new() { Summary = $"Power on {guest}." }
            : throw new WrongStateException($"{guest} is on.") { Kind = StateErrorKind.AlreadyDone };

    private Plan PlanErase(GuestRef guest) =>
        Stopped.ContainsKey(guest.Id.Value)
            ? new() { Summary = $"Erase {guest}.", WarningDetails = [Erases] }
            : throw new WrongStateException($"{guest} must be off.");

    private string Change(GuestRef guest, string effect)
    {
        Cluster.SetFingerprint(guest.Id.Value, effect);
        DuringStep();
        return Cluster.RecordEffect(effect);
    }
}
