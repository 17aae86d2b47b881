namespace Jarvis.Safety;

/// <summary>The callbacks through which the safety kernel accesses the server that hosts it.</summary>
public sealed record HostDelegates
{
    /// <summary>Returns the current state of every target that matches the query, or an empty list.</summary>
    public required Func<TargetQuery, CancellationToken, ValueTask<IReadOnlyList<TargetState>>> Find { get; init; }

    /// <summary>Lists the guests of the cluster with this key, or of all clusters, from the polled state.</summary>
    public Func<string?, GuestListing> ListGuests { get; init; } = static _ => new([], []);

    /// <summary>Returns the user's current role, or null if the account was deleted or disabled.</summary>
    public required Func<string, CancellationToken, ValueTask<Role?>> RoleOf { get; init; }

    /// <summary>Returns the user's current scope, or null for unrestricted access.</summary>
    public Func<string, CancellationToken, ValueTask<AccessScope?>> ScopeOf { get; init; } =
        static (_, _) => ValueTask.FromResult<AccessScope?>(null);

    /// <summary>
    /// Returns the ID of the account that has this name now, or null if there is none. A host that sets
    /// <see cref="Caller.AccountId"/> must provide it.
    /// </summary>
    public Func<string, CancellationToken, ValueTask<Guid?>> AccountIdOf { get; init; } =
        static (_, _) => ValueTask.FromResult<Guid?>(null);

    /// <summary>Whether callers with this scope can use the named tool. By default, they can use none.</summary>
    public Func<string, AccessScope, bool> AllowsScoped { get; init; } = static (_, _) => false;

    /// <summary>Whether a cluster is the simulator inside this process. By default, none is.</summary>
    public Func<string, bool> IsSimulatedCluster { get; init; } = static _ => false;

    /// <summary>Returns the key of the only cluster in the <see cref="AmbientScope"/>, or null if there is not exactly one.</summary>
    public Func<string?> FindOnlyCluster { get; init; } = static () => null;

    /// <summary>
    /// Whether the named ORANGE tool cannot affect anything real when its targets are simulated. Such a call needs an
    /// approval, but not the passphrase.
    /// </summary>
    public Func<string, bool> StaysInSimulator { get; init; } = static _ => false;

    /// <summary>Lets the checks of one call or job share what they read from now on, until the result is disposed.</summary>
    public Func<IDisposable?> ShareReads { get; init; } = static () => null;

    /// <summary>Predicts the side effects of a call, such as loss of quorum.</summary>
    public Func<Intended, CancellationToken, ValueTask<IReadOnlyList<Consequence>>> Foresee { get; init; } =
        static (_, _) => ValueTask.FromResult<IReadOnlyList<Consequence>>([]);

    /// <summary>
    /// Looks beyond the targets of a call whose plan has succeeded, and throws <see cref="WrongStateException"/> if the call
    /// cannot work. It must limit its own time, so that a slow read does not refuse the call.
    /// </summary>
    public Func<Intended, CancellationToken, ValueTask<Surroundings>> Survey { get; init; } =
        static (_, _) => ValueTask.FromResult(Surroundings.None);

    /// <summary>Creates a snapshot of a guest. Returns false if its storage does not support snapshots.</summary>
    public Func<TargetState, string, CancellationToken, ValueTask<bool>> Snapshot { get; init; } =
        static (_, _, _) => ValueTask.FromResult(false);

    /// <summary>Determines the outcome of a run whose completion was not observed. The call is never retried.</summary>
    public Func<UnfinishedRun, CancellationToken, ValueTask<Reconciled>> Reconcile { get; init; } =
        static (_, _) => ValueTask.FromResult(new Reconciled(RunState.Unknown, "the outcome cannot be determined"));

    /// <summary>Returns a VMID that is free in the cluster and is none of the given ones, for a step of a job.</summary>
    public Func<string, IReadOnlySet<int>, CancellationToken, ValueTask<int>> FindFreeVmid { get; init; } =
        static (_, _, _) => throw new NotSupportedException("Specify the VMID of the new guest.");

    /// <summary>Returns a sentence for a step of a job that has no plan, from its tool, arguments and targets.</summary>
    public Func<string, string, IReadOnlyList<NamedTarget>, string> Describe { get; init; } =
        static (tool, _, _) => $"Run {tool}.";

    /// <summary>
    /// Reads, for each undo, the state that it would overwrite and the identity of its guests. It must bypass caches,
    /// and throw if a state cannot be read.
    /// </summary>
    public Func<
        IReadOnlyList<ReverseCall>,
        CancellationToken,
        Task<IReadOnlyList<IReadOnlyList<UndoFact>>>
    > ReadUndoFacts { get; init; } = static (_, _) => throw new NotSupportedException("The state cannot be read.");

    /// <summary>
    /// Returns the undo of a step from its tool and arguments alone, or null. It is used for a step that was one task and
    /// ended while the server was down.
    /// </summary>
    public Func<string, string, ReverseCall?> FindReverse { get; init; } = static (_, _) => null;

    /// <summary>Encrypts a value for a purpose, which is the first argument. Throws <see cref="IOException"/> if it cannot.</summary>
    public Func<string, string, string> Protect { get; init; } =
        static (_, _) => throw new IOException("No encryption key is configured.");

    /// <summary>Decrypts a value of <see cref="Protect"/>.</summary>
    public Func<string, string, string> Unprotect { get; init; } =
        static (_, _) => throw new IOException("No encryption key is configured.");

    /// <summary>Whether an interrupted call of the named tool has had its effect if its task has completed.</summary>
    public Func<string, bool> EndsWithTask { get; init; } = static _ => false;

    /// <summary>
    /// Returns the failure that the output of a completed call reports, such as a command's exit code,
    /// or null. Such a step stops its job.
    /// </summary>
    public Func<ToolOutput, string?> FindFailure { get; init; } = static _ => null;

    /// <summary>Receives notices for the web UI and notification channels. Must not block or throw.</summary>
    public Action<Notice> Tell { get; init; } = static _ => { };

    /// <summary>
    /// Runs before each attempt to open <c>safety.db</c>, and throws <see cref="IOException"/> to prevent it. If set, it
    /// replaces the kernel's own check for a lost database, which refuses an empty one beside <c>safety.key</c>.
    /// </summary>
    public Action? BeforeStoreOpen { get; init; }

    /// <summary>Runs once <c>safety.db</c> is migrated and <c>safety.key</c> exists. Must not throw.</summary>
    public Action? AfterStoreOpen { get; init; }
}

/// <summary>A run that was interrupted by the process exiting, or whose outcome could not be determined.</summary>
public sealed record UnfinishedRun(
    string AuditId,
    string Tool,
    string Arguments,
    IReadOnlyList<Target> Targets,
    string? Upid,
    DateTimeOffset At
)
{
    /// <summary>Whether the process exited during the run, so that the tool never reported how far it got.</summary>
    public bool Unseen { get; init; }

    /// <summary>Whether this is a whole job. Its current step is a run of its own.</summary>
    public bool IsJob { get; init; }

    /// <summary>The guests that a job still needs. Empty for other runs.</summary>
    public IReadOnlyList<Target> Reserved { get; init; } = [];
}

public sealed record Reconciled(RunState State, string Text);

public enum RunState
{
    Running,
    Completed,
    Failed,
    Unknown,
}

public enum NoticeKind
{
    ApprovalAsked,
    ApprovalDecided,
    RunEnded,
    KillSwitch,
    BreakGlass,
    Unrecorded,
    StoreLost,
    StoreBack,
    RequestLimitReached,
}

public sealed record Notice(NoticeKind Kind, string? Id, string Text)
{
    /// <summary>The request that was created, approved or denied.</summary>
    public Approval? Approval { get; init; }

    /// <summary>The tool that the text names, if the notice is about a run.</summary>
    public string? Tool { get; init; }

    /// <summary>The targets of a new approval request.</summary>
    public IReadOnlyList<TargetState> Targets { get; init; } = [];

    /// <summary>The <see cref="Caller.Actor"/> that the text names, or null. It can contain the name of an API key.</summary>
    public string? Actor { get; init; }

    /// <summary>The user on whose behalf the actor acts, if known.</summary>
    public string? Person { get; init; }

    /// <summary>The run of <see cref="Tool"/>.</summary>
    public NoticeRun? Run { get; init; }

    /// <summary>Whether a request was withdrawn because its actor's API key was revoked.</summary>
    public bool IsKeyRevoked { get; init; }

    /// <summary>The limit of approval requests that the actor exceeded.</summary>
    public int? RequestsPerMinute { get; init; }
}

/// <summary>The run that a notice is about.</summary>
public sealed record NoticeRun(RunState State)
{
    public Verification? Verification { get; init; }

    public RunResult? Result { get; init; }

    /// <summary>Whether the run has continued after a restart of the server, so that no user may be watching it.</summary>
    public bool IsContinued { get; init; }

    /// <summary>The targets in words, if the run has no audit record that lists them.</summary>
    public string? Targets { get; init; }

    /// <summary>How a run ended whose result was unknown. It can name an actor.</summary>
    public string? Detail { get; init; }

    /// <summary>Returns a sentence with the host's name for the tool.</summary>
    public string DescribeEnd(string tool) =>
        (State, Verification?.State) switch
        {
            _ when Result is RunResult.NothingToDo => $"The {tool} action had nothing to do.",
            _ when Result is RunResult.PartlyDone => $"The {tool} action is only partly done.",
            _ when Result is RunResult.Undone => $"The {tool} action failed and was rolled back.",
            (RunState.Completed, VerificationState.Verified) => $"The {tool} action completed and was verified.",
            (RunState.Completed, VerificationState.NotConfirmed) => $"The {tool} action ended, but is not confirmed.",
            (RunState.Completed, VerificationState.Unverifiable) =>
                $"The {tool} action completed, but cannot be verified.",
            (RunState.Completed, _) => $"The {tool} action completed.",
            (RunState.Failed, VerificationState.NotConfirmed) =>
                $"The {tool} action failed: its change is not confirmed.",
            (RunState.Failed, _) => $"The {tool} action failed.",
            _ => $"The result of the {tool} action is unknown.",
        };
}
