using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    private const int LogPageSize = 500;
    private const int TailLineCount = 10;
    private static readonly TimeSpan InitialPollInterval = TimeSpan.FromSeconds(0.2);
    private static readonly TimeSpan MaxPollInterval = TimeSpan.FromSeconds(2);

    public Task<LiveTaskStatus> GetTaskStateAsync(Upid upid, CancellationToken cancellationToken) =>
        ReadUncachedAsync<LiveTaskStatus>(TaskPath("/status", upid), cancellationToken);

    /// <summary>Returns lines of a task's log. A limit of 0 returns all lines.</summary>
    public Task<IReadOnlyList<TaskLogLine>> GetTaskLogAsync(
        Upid upid,
        int start,
        int limit,
        CancellationToken cancellationToken
    ) => ReadUncachedAsync<IReadOnlyList<TaskLogLine>>(LogPath(upid, start, limit), cancellationToken);

    /// <summary>Returns the last lines of a task's log.</summary>
    public async Task<IReadOnlyList<TaskLogLine>> GetTaskLogTailAsync(
        Upid upid,
        int lines,
        CancellationToken cancellationToken
    )
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(lines);
        var first = await FetchAsync<IReadOnlyList<TaskLogLine>>(LogPath(upid, 0, lines), cancellationToken);
        return first.Total is { } total && total > lines
            ? await GetTaskLogAsync(upid, (int)Math.Min(total - lines, int.MaxValue), lines, cancellationToken)
            : first.Data!;
    }

    /// <summary>Stops a running task.</summary>
    /// <remarks>Another user's task needs Sys.Modify on the node.</remarks>
    public Task StopTaskAsync(Upid upid, CancellationToken cancellationToken) =>
        WriteAsync(HttpMethod.Delete, TaskPath("", upid), new Form(), cancellationToken);

    /// <summary>
    /// Returns a node's finished tasks, newest first, and its running tasks if the filter includes them.
    /// </summary>
    /// <remarks>
    /// Other users' tasks need Sys.Audit on the node. The default is 50 tasks. Running ones come first, with the status
    /// <c>RUNNING</c>. <c>errors=1</c> includes warnings, and <c>since</c> compares the start time.
    /// </remarks>
    public Task<IReadOnlyList<ClusterTask>> GetNodeTasksAsync(
        string node,
        TaskFilter filter,
        CancellationToken cancellationToken
    ) => ReadAsync<IReadOnlyList<ClusterTask>>(NodeTasksPath(node, filter), options.TasksAge, cancellationToken);

    /// <summary>Returns a node's tasks, newest first, bypassing the cache and requests in flight.</summary>
    public Task<IReadOnlyList<ClusterTask>> GetNodeTasksNowAsync(
        string node,
        TaskFilter filter,
        CancellationToken cancellationToken
    ) => ReadUncachedAsync<IReadOnlyList<ClusterTask>>(NodeTasksPath(node, filter), cancellationToken);

    /// <summary>Returns a guest's newest running task other than a console, or null.</summary>
    public async Task<Upid?> FindRunningTaskAsync(string node, int vmid, CancellationToken cancellationToken)
    {
        var tasks = await GetNodeTasksNowAsync(node, new() { VmId = vmid, IncludeRunning = true }, cancellationToken);
        return tasks
            .Where(task => task.IsRunning)
            .Select(task => Upid.TryParse(task.Upid, out var upid) ? upid : null)
            .FirstOrDefault(upid => upid is not null && !upid.Type.EndsWith("proxy", StringComparison.Ordinal));
    }

    /// <summary>
    /// Waits for a task to finish, passing each new log line to <paramref name="onLine"/>. The outcome is unknown if
    /// the task's node is unreachable for longer than <see cref="ProxmoxOptions.UnreachableTaskTimeout"/>.
    /// </summary>
    public Task<TaskResult> WaitAsync(Upid upid, Action<TaskLogLine>? onLine, CancellationToken cancellationToken) =>
        PollTaskAsync(
            upid,
            onLine is null
                ? null
                : line =>
                {
                    onLine(line);
                    return ValueTask.CompletedTask;
                },
            cancellationToken
        );

    private async Task<TaskResult> PollTaskAsync(
        Upid upid,
        Func<TaskLogLine, ValueTask>? onLine,
        CancellationToken cancellationToken
    )
    {
        var tail = new Queue<string>();
        var linesRead = 0;
        var pollInterval = InitialPollInterval;
        long? unreachableSince = null;
        while (true)
        {
            try
            {
                var state = await GetTaskStateAsync(upid, cancellationToken);
                if (state.Status != "stopped")
                {
                    // An unreadable log is no reason to give up on a task that is known to be running.
                    unreachableSince = null;
                }

                if (onLine is not null)
                {
                    linesRead = await ForwardNewLinesAsync(upid, linesRead, tail, onLine, cancellationToken);
                }

                if (state.Status == "stopped")
                {
                    var lines = onLine is null ? await ReadLogTailAsync(upid, cancellationToken) : [.. tail];
                    return CreateTaskResult(
                        upid,
                        TaskResult.OutcomeOf(state.ExitStatus),
                        state.ExitStatus ?? "no exit status",
                        lines
                    );
                }
            }
            catch (ProxmoxException failure) when (failure.IsTransient)
            {
                unreachableSince ??= TimeoutClock.GetTimestamp();
                if (TimeoutClock.GetElapsedTime(unreachableSince.Value) > options.UnreachableTaskTimeout)
                {
                    return CreateTaskResult(
                        upid,
                        TaskOutcome.Unknown,
                        $"{upid.Node} is unreachable: {failure.Message}",
                        [.. tail]
                    );
                }
            }

            await Task.Delay(pollInterval, time, cancellationToken);
            pollInterval = pollInterval * 1.5 < MaxPollInterval ? pollInterval * 1.5 : MaxPollInterval;
        }
    }

    /// <summary>Streams a task's log lines until the task ends.</summary>
    public async IAsyncEnumerable<TaskLogLine> FollowLogAsync(
        Upid upid,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var lines = Channel.CreateBounded<TaskLogLine>(
            new BoundedChannelOptions(LogPageSize) { FullMode = BoundedChannelFullMode.Wait }
        );
        using var readerClosed = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var pump = PumpAsync();
        try
        {
            await foreach (var line in lines.Reader.ReadAllAsync(cancellationToken))
            {
                yield return line;
            }
        }
        finally
        {
            await readerClosed.CancelAsync();
            await pump.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        async Task PumpAsync()
        {
            try
            {
                await PollTaskAsync(
                    upid,
                    line => lines.Writer.WriteAsync(line, readerClosed.Token),
                    readerClosed.Token
                );
                lines.Writer.Complete();
            }
            catch (Exception failure)
            {
                lines.Writer.Complete(failure);
            }
        }
    }

    private async Task<int> ForwardNewLinesAsync(
        Upid upid,
        int linesRead,
        Queue<string> tail,
        Func<TaskLogLine, ValueTask> onLine,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            var page = await GetTaskLogAsync(upid, linesRead, LogPageSize, cancellationToken);
            var newLines = page.Where(line => line.N > linesRead && !(line.N == 1 && line.T == "no content")).ToList();
            foreach (var line in newLines)
            {
                linesRead = (int)line.N;
                tail.Enqueue(line.T ?? "");
                if (tail.Count > TailLineCount)
                {
                    tail.Dequeue();
                }

                await onLine(line);
            }

            if (newLines.Count < LogPageSize)
            {
                return linesRead;
            }
        }
    }

    private async Task<IReadOnlyList<string>> ReadLogTailAsync(Upid upid, CancellationToken cancellationToken)
    {
        try
        {
            return
            [
                .. (await GetTaskLogTailAsync(upid, TailLineCount, cancellationToken)).Select(line => line.T ?? ""),
            ];
        }
        catch (ProxmoxException failure) when (failure.IsTransient)
        {
            return [$"Cannot read the task log: {failure.Message}"];
        }
    }

    private TaskResult CreateTaskResult(Upid upid, TaskOutcome outcome, string exitStatus, IReadOnlyList<string> lines)
    {
        var duration = time.GetUtcNow() - upid.StartTime;
        return new TaskResult
        {
            Upid = upid,
            Outcome = outcome,
            ExitStatus = exitStatus,
            Duration = duration < TimeSpan.Zero ? TimeSpan.Zero : duration,
            LastLogLines = lines,
        };
    }

    private static ApiPath NodeTasksPath(string node, TaskFilter filter) =>
        ApiPath
            .Create("/nodes/{node}/tasks", node)
            .WithQuery(
                new Form()
                    .Add("source", filter.IncludeRunning ? "all" : "archive")
                    .Add("limit", filter.Limit)
                    .Add("vmid", filter.VmId)
                    .Add("errors", filter.ErrorsOnly ? true : null)
                    .Add("typefilter", filter.Type)
                    .Add("since", filter.Since?.ToUnixTimeSeconds())
                    .Add("until", filter.Until?.ToUnixTimeSeconds())
            );

    private static ApiPath TaskPath(string suffix, Upid upid) =>
        ApiPath.Create("/nodes/{node}/tasks/{upid}" + suffix, upid.Node, upid.ToString());

    private static ApiPath LogPath(Upid upid, int start, int limit) =>
        TaskPath("/log", upid).WithQuery(new Form().Add("start", start).Add("limit", limit));
}
