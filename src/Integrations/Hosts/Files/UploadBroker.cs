using System.Collections.Concurrent;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// Hands a file from a user's browser to the tool that writes it. The browser sends the content only once the tool is
/// waiting for it.
/// </summary>
internal sealed class UploadBroker(TimeProvider time)
{
    private static readonly TimeSpan UploadTimeout = TimeSpan.FromMinutes(1);
    private readonly ConcurrentDictionary<(string Person, string Id), PendingUpload> _pending = new();

    /// <summary>Waits for the user's browser to send the upload with this ID, and streams it to the writer.</summary>
    /// <exception cref="WrongStateException">The content did not arrive in time.</exception>
    public async Task<T> ReceiveAsync<T>(
        string userName,
        string id,
        Func<Stream, Task<T>> write,
        CancellationToken cancellationToken
    )
    {
        var upload = new PendingUpload();
        if (!_pending.TryAdd((userName, id), upload))
        {
            throw new WrongStateException("That file is already being uploaded.");
        }

        try
        {
            return await write(await upload.Content.Task.WaitAsync(UploadTimeout, time, cancellationToken));
        }
        catch (TimeoutException)
        {
            throw new WrongStateException(
                $"The browser of {userName} did not send the file. The page may have been closed, "
                    + "or a reverse proxy may have refused or buffered the file."
            );
        }
        finally
        {
            _pending.TryRemove((userName, id), out _);
            upload.Finished.SetResult();
        }
    }

    public bool IsPending(string userName, string id) => _pending.ContainsKey((userName, id));

    /// <summary>
    /// Passes the content to the waiting tool and returns when the tool is done with it. Returns false if no tool is
    /// waiting.
    /// </summary>
    public async Task<bool> ProvideAsync(string userName, string id, Stream content)
    {
        if (!_pending.TryGetValue((userName, id), out var upload) || !upload.Content.TrySetResult(content))
        {
            return false;
        }

        // Not cancellable: the stream must not be released while the tool is reading it.
        await upload.Finished.Task;
        return true;
    }

    private sealed class PendingUpload
    {
        public TaskCompletionSource<Stream> Content { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Finished { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
