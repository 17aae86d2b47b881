namespace Jarvis.Safety;

/// <summary>Creates and holds the services that the components of the safety kernel share.</summary>
internal sealed class KernelContext
{
    public KernelContext(
        ToolCatalogue catalog,
        HostDelegates host,
        SafetyOptions options,
        string folder,
        TimeProvider time
    )
    {
        Catalogue = catalog;
        Host = host with { Tell = IgnoreExceptions(host.Tell) };
        Time = time;
        Clock = new MonotonicClock(time);
        OutputCache = new ToolOutputCache(time);
        Rules = new SafetyRules(catalog, options, OutputCache);
        AuditEntries = new AuditEntryFactory(Rules, time);
        Store = new SafetyStore(folder, time, Clock, Host.Tell)
        {
            OnOpened = transaction => Rules.Policy = PolicyDesk.Deserialize(transaction.Settings.GetPolicy()),
            BeforeOpen = host.BeforeStoreOpen,
            AfterOpen = host.AfterStoreOpen,
        };
        KillSwitch = new KillSwitchState(Store);
        var schedules = new ScheduleRequestPreparer(catalog, Host, FindSecret);
        var jobs = new JobPreparer(catalog, Host, FindSecret, FindBlockError, options.PlanWithin, time);
        Preparer = new ToolCallPreparer(
            catalog,
            Host,
            schedules,
            jobs,
            new(this),
            FindBlockError,
            options.PlanWithin,
            time
        );
        Undos = new UndoRecorder(this);
        JobStarter = new JobStarter(this);
        JobSteps = new JobStepRunner(this);
        Executor = new ToolExecutor(this);
        RequestLimit = new RequestLimit(this);
        Checkpoints = new RunCheckpoints(this);
        FileConsents = new FileConsents(this);
    }

    public ToolCatalogue Catalogue { get; }
    public HostDelegates Host { get; }
    public TimeProvider Time { get; }
    public MonotonicClock Clock { get; }
    public ToolOutputCache OutputCache { get; }
    public PreviewCache Previews { get; } = new();
    public SafetyRules Rules { get; }
    public AuditEntryFactory AuditEntries { get; }
    public SafetyStore Store { get; }
    public KillSwitchState KillSwitch { get; }
    public ToolCallPreparer Preparer { get; }
    public UndoRecorder Undos { get; }
    public JobStarter JobStarter { get; }
    public JobStepRunner JobSteps { get; }
    public ToolExecutor Executor { get; }
    public RequestLimit RequestLimit { get; }
    public RunCheckpoints Checkpoints { get; }
    public FileConsents FileConsents { get; }
    public Action<FaultPoint> InjectFault { get; set; } = static _ => { };

    public string? FindSecret(PreparedToolCall call) => SecretArguments.Find(call, Rules.Output);

    private string? FindBlockError(PreparedToolCall call) => PlanBlock.FindError(call.Plan?.Blocks ?? [], Rules.Output);

    /// <summary>A failing listener must not interrupt the kernel.</summary>
    private static Action<Notice> IgnoreExceptions(Action<Notice> notify) =>
        notice =>
        {
            try
            {
                notify(notice);
            }
            catch (Exception)
            {
                // There is nowhere left to report the error.
            }
        };
}
