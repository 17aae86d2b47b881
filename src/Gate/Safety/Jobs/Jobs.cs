using System.Collections.Concurrent;
using System.Text;

namespace Jarvis.Safety;

/// <summary>Reads jobs, and carries the unfinished ones across a restart.</summary>
public sealed class Jobs
{
    private const int MaxSearched = 200;

    private readonly KernelContext _context;

    /// <summary>The jobs that an earlier process left unfinished. A job that this process has run is never resumed.</summary>
    private readonly ConcurrentDictionary<string, bool> _resumable = new(StringComparer.Ordinal);

    internal Jobs(KernelContext context)
    {
        _context = context;
        try
        {
            foreach (var job in context.Store.Write(transaction => transaction.Jobs.ListUnfinished()))
            {
                _resumable[job.Id] = true;
            }
        }
        catch (StoreUnavailableException)
        {
            // The store has reported the failure. Its jobs count as interrupted once it recovers.
        }
    }

    /// <summary>Returns a job if the caller may see its run, or null.</summary>
    /// <exception cref="StoreUnavailableException">The store cannot be read.</exception>
    public Job? Find(string id, Caller by) =>
        _context.Store.Write(transaction =>
            transaction.Runs.Find(id) is { } run && ToolInvoker.CanAccess(by, run.Actor)
                ? transaction.Jobs.Find(id)?.ToJob(transaction.Undos)
                : null
        );

    /// <summary>Whether an audit ID is that of a job.</summary>
    /// <exception cref="StoreUnavailableException">The store cannot be read.</exception>
    public bool Exists(string id) => _context.Store.Write(transaction => transaction.Jobs.Find(id)) is not null;

    /// <summary>Returns a job without its undo, for the server's own use. Checks no access.</summary>
    /// <exception cref="StoreUnavailableException">The store cannot be read.</exception>
    public Job? Read(string id) => _context.Store.Write(transaction => transaction.Jobs.Find(id))?.ToJob();

    /// <summary>Returns the newest job that the caller may see, or null.</summary>
    /// <exception cref="StoreUnavailableException">The store cannot be read.</exception>
    public Job? FindNewest(Caller by) =>
        _context.Store.Write(transaction =>
            transaction
                .Jobs.ListNewest(MaxSearched)
                .Where(job => ToolInvoker.CanAccess(by, job.Actor))
                .Select(job => transaction.Jobs.Find(job.Id)!.ToJob(transaction.Undos))
                .FirstOrDefault()
        );

    /// <summary>
    /// Keeps the remaining steps of the caller's job from starting, if it needed no approval. A running step continues.
    /// </summary>
    /// <exception cref="StoreUnavailableException">The store cannot be written.</exception>
    public void Withdraw(string id, Caller by) =>
        _context.Store.Write(transaction =>
            transaction.Jobs.StopWhere(
                job =>
                    job.Id == id
                    && job.Consent is Consent.Request
                    && job.Caller.Actor == by.Actor
                    && job.Results.Count < job.Steps.Count,
                "The user cancelled or edited the request.",
                isWithdrawn: true
            )
        );

    /// <summary>
    /// Holds all jobs where they are, for the next start to continue. Call it before the host stops the services that
    /// steps need, whose errors would otherwise end the jobs.
    /// </summary>
    public void Suspend() => _context.JobSteps.Suspend();

    /// <summary>Resumes the jobs of an earlier process, and records that the server is still working on the others.</summary>
    /// <exception cref="StoreUnavailableException">The store cannot be written.</exception>
    public void Resume()
    {
        var now = _context.Clock.Now;
        foreach (var id in _context.Store.Write(transaction => transaction.Jobs.ListUnfinished()).Select(job => job.Id))
        {
            var job = _context.JobSteps.Update(id, stored =>
                stored with
                {
                    AliveAt = now,
                    StopReason = stored.StopReason ?? (WillResume(id) ? CheckDowntime(now - stored.AliveAt) : null),
                }
            );
            if (_resumable.TryUpdate(id, false, true))
            {
                try
                {
                    Resume(job);
                }
                finally
                {
                    _resumable.TryRemove(id, out _);
                }
            }
        }
    }

    internal bool WillResume(string id) => _resumable.ContainsKey(id);

    private static string? CheckDowntime(TimeSpan downtime) =>
        downtime > JobLimits.MaxDowntime ? "The server was stopped for more than an hour." : null;

    private void Resume(StoredJob job)
    {
        var run = _context.Store.Write(transaction => transaction.Runs.Find(job.Id))!;
        if (_context.Catalogue.Find(run.Tool) is not { RunsJob: true } tool)
        {
            return;
        }

        var call = new PreparedToolCall
        {
            Tool = tool,
            Values = ArgumentBinder.Bind(tool.Parameters, Encoding.UTF8.GetBytes(job.Arguments)),
            CanonicalArguments = job.Arguments,
            Digest = run.Digest,
            Tier = run.Tier,
            EscalationReason = null,
            Targets = [],
            Consequences = [],
            Plan = null,
            IsResumed = true,
        };
        using var scope = AmbientScope.Enter(job.Caller.Access);
        _ = _context.Executor.RunAsync(
            call,
            job.Caller,
            new(job.Channel, job.Conversation) { AnswerAtOnce = true },
            run.Verdict,
            _context.Executor.Register(job.Id, job.Caller, writes: true),
            recorded: true,
            CancellationToken.None
        );
    }
}
