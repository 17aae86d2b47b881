using System.Collections.Concurrent;
using Jarvis.Safety;

namespace Jarvis.Server.Ssh;

/// <summary>Files that lie in people's browsers, and the tools that may write them: a browser sends one when a tool wants it, and never before.</summary>
internal sealed class Uploads(TimeProvider time)
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);
    private readonly ConcurrentDictionary<(string Person, string Id), Wanted> _wanted = new();

    /// <summary>Has a person's browser send what it calls so, and writes that while it comes.</summary>
    /// <exception cref="WrongStateException">It does not come.</exception>
    public async Task<T> TakeAsync<T>(
        string person,
        string id,
        Func<Stream, Task<T>> write,
        CancellationToken cancellationToken
    )
    {
        var wanted = new Wanted();
        if (!_wanted.TryAdd((person, id), wanted))
        {
            throw new WrongStateException("That file is being written already.");
        }

        try
        {
            return await write(await wanted.Content.Task.WaitAsync(Patience, time, cancellationToken));
        }
        catch (TimeoutException)
        {
            throw new WrongStateException(
                $"The browser of {person} did not send the file; its page may have been closed. Upload it again."
            );
        }
        finally
        {
            _wanted.TryRemove((person, id), out _);
            wanted.Over.SetResult();
        }
    }

    public bool IsWanted(string person, string id) => _wanted.ContainsKey((person, id));

    /// <summary>Gives what a tool waits for, until that has read it or needs no more; false when none waits.</summary>
    public async Task<bool> GiveAsync(string person, string id, Stream content)
    {
        if (!_wanted.TryGetValue((person, id), out var wanted) || !wanted.Content.TrySetResult(content))
        {
            return false;
        }

        // However it ends, nobody else may have the stream while it is read.
        await wanted.Over.Task;
        return true;
    }

    private sealed class Wanted
    {
        public TaskCompletionSource<Stream> Content { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Over { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
