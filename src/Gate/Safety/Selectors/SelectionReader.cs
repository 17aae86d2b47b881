using System.Collections.Concurrent;

namespace Jarvis.Safety;

/// <summary>Runs a read for each selected guest, until the table is full or the time is up.</summary>
internal sealed class SelectionReader(KernelContext context)
{
    /// <summary>A dead guest agent blocks one of a node's three pvedaemon workers for seconds.</summary>
    [Limit("Guests per node that reads with a selector query at the same time")]
    private const int MaxReadsPerNode = 2;

    /// <summary>How many VMIDs are started ahead of the one that the table is waiting for.</summary>
    private const int ReadAhead = 8;
    private const int MaxErrorLength = 300;

    /// <summary>Leaves room for the other fields of the table, and for redactions.</summary>
    private const double RowShareOfOutput = 0.9;

    [Limit("Time after which a read with a selector returns the guests that it has read")]
    private static readonly TimeSpan MaxDuration = TimeSpan.FromSeconds(30);

    /// <summary>Shared by all calls, so that several callers do not add up.</summary>
    private readonly ConcurrentDictionary<(string Cluster, string? Node), SemaphoreSlim> _slots = new();

    /// <summary>Runs the tool with these arguments. The executor supplies it, because only the executor invokes a tool.</summary>
    public delegate ValueTask<object?> InvokeTool(object?[] values, CancellationToken cancellationToken);

    /// <summary>The last guest can start at the end of the time, and has the tool's own timeout.</summary>
    public static TimeSpan GetTimeout(Tool tool) => tool.Timeout + (MaxDuration * 2);

    public async Task<GuestTable> ReadAsync(
        PreparedToolCall call,
        InvokeTool invoke,
        CancellationToken cancellationToken
    )
    {
        var selection = call.Selection!;
        var parts = await ReadPartsAsync(call, invoke, cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        var rest = selection.Batch.Skip(parts.Count).Concat(selection.Rest).ToList();
        var next = rest.Count == 0 ? null : selection.Selector.ContinueAt(rest[0]);
        return new([.. parts.SelectMany(part => part.Rows)], parts.Count, rest.Count, next, selection.Unread)
        {
            HasUntrustedRows = parts.Exists(part => !part.IsTrusted),
        };
    }

    /// <summary>Returns the rows of the first guests, in order. It always includes those of the first VMID.</summary>
    private async Task<List<GuestRows>> ReadPartsAsync(
        PreparedToolCall call,
        InvokeTool invoke,
        CancellationToken cancellationToken
    )
    {
        var startedAt = context.Time.GetTimestamp();
        var room = context.Rules.Options.MostOutputBytes * RowShareOfOutput;
        var waiting = new Queue<IEnumerable<TargetState>>(call.Selection!.Batch.GroupBy(guest => guest.Target.Id));
        var started = new Queue<Task<GuestRows[]>>();
        List<GuestRows> parts = [];
        using var stopSource = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var stopToken = stopSource.Token;
        while (waiting.Count + started.Count > 0 && !stopToken.IsCancellationRequested)
        {
            while (started.Count < ReadAhead && waiting.TryDequeue(out var guests))
            {
                started.Enqueue(Task.WhenAll(guests.Select(guest => ReadGuestAsync(call, guest, invoke, stopToken))));
            }

            var read = await started.Dequeue();
            room -= read.Sum(part => part.GetLength());
            if (room < 0 && parts.Count > 0)
            {
                break;
            }

            parts.AddRange(read);
            if (context.Time.GetElapsedTime(startedAt) >= MaxDuration)
            {
                break;
            }
        }

        await stopSource.CancelAsync();
        await Task.WhenAll(started);
        return parts;
    }

    /// <summary>Never throws, so that one guest cannot hide the others.</summary>
    private async Task<GuestRows> ReadGuestAsync(
        PreparedToolCall call,
        TargetState guest,
        InvokeTool invoke,
        CancellationToken cancellationToken
    )
    {
        using var timeout = new CancellationTokenSource(call.Tool.Timeout, context.Time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            return GuestRows.FromResult(guest, await InvokeAsync(call, guest, invoke, linked.Token));
        }
        catch (OperationCanceledException)
        {
            return GuestRows.FromError(guest, "The read timed out.");
        }
        catch (Exception e)
        {
            return GuestRows.FromError(guest, PlainText.Joined(context.Rules.Output.Clean(e.Message), MaxErrorLength));
        }
    }

    private async Task<object?> InvokeAsync(
        PreparedToolCall call,
        TargetState guest,
        InvokeTool invoke,
        CancellationToken cancellationToken
    )
    {
        var slots = _slots.GetOrAdd((guest.Target.Cluster, guest.Node), static _ => new(MaxReadsPerNode));
        await slots.WaitAsync(cancellationToken);
        try
        {
            return await invoke(GuestSelection.GetArguments(call, guest), cancellationToken);
        }
        finally
        {
            slots.Release();
        }
    }
}
