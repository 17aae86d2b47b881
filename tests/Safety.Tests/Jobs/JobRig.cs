namespace Jarvis.Safety.Tests.Jobs;

/// <summary>A <see cref="Rig"/> that can run and schedule jobs. A step is written as <c>tool guest</c> or <c>tool {json}</c>.</summary>
internal sealed class JobRig : IDisposable
{
    public const string Tool = "run_job";

    public JobRig(SafetyOptions? options = null)
    {
        Rig = new(options, extraTools: [Tools, Schedules]);
        Tools.Cluster = Rig.Cluster;
    }

    public Rig Rig { get; }

    public JobTools Tools { get; } = new();

    public SchedulingTools Schedules { get; } = new();

    public FakeCluster Cluster => Rig.Cluster;

    public SafetyKernel Kernel => Rig.Kernel;

    public static string Arguments(params IEnumerable<string> steps) =>
        $$"""{"title":"Upkeep","steps":[{{string.Join(',', steps.Select(FormatStep))}}]}""";

    public Task<ToolOutcome> Invoke(Caller caller, params IEnumerable<string> steps) =>
        Rig.Invoke(Tool, Arguments(steps), caller);

    public Task<Approval> Request(params IEnumerable<string> steps) =>
        Rig.RequestApproval(Tool, Arguments(steps), Rig.Model);

    /// <summary>Has a model request the job and its user approve it, and waits for its end.</summary>
    public async Task<ToolOutcome> Run(params IEnumerable<string> steps) => await Rig.Approve(await Request(steps));

    public async Task<ToolOutcome> Start(Approval approval, Caller? by = null) =>
        await Kernel.Approvals.DecideAsync(
            approval.Id,
            new Decision.Approve(AnswerAtOnce: true),
            by ?? Rig.Otto,
            Rig.Cancellation
        );

    public async Task<ToolOutcome> End(ToolOutcome started) =>
        (await Kernel.Invoker.EndOfAsync(started.AuditId, Rig.Cancellation))!;

    /// <summary>Runs an action once the given number of steps has ended.</summary>
    public void After(int steps, Func<Task> action) =>
        Tools.BeforeStep = index => index == steps ? action() : Task.CompletedTask;

    public void After(int steps, Action action) => After(steps, () =>
        {
            action();
            return Task.CompletedTask;
        });

    public Job Find(ToolOutcome outcome) => Kernel.Jobs.Find(outcome.AuditId, Rig.Anna)!;

    public IEnumerable<JobStepState> States(ToolOutcome outcome) => Find(outcome).Steps.Select(step => step.State);

    public void AssertStopped(ToolOutcome outcome, string reason, params string[] effects)
    {
        Assert.Contains(reason, Assert.IsType<ToolOutcome.Failed>(outcome).Why, StringComparison.Ordinal);
        Assert.Equal(effects, Cluster.Effects);
    }

    public void Dispose() => Rig.Dispose();

    private static string FormatStep(string step)
    {
        var parts = step.Split(' ', 2);
        var args = parts[1][0] switch
        {
            '{' => parts[1],
            var first when char.IsAsciiDigit(first) => $$"""{"guest":{{parts[1]}}}""",
            _ => $$"""{"guest":"{{parts[1]}}"}""",
        };
        return $$"""{"tool":"{{parts[0]}}","args":{{args}}}""";
    }
}
