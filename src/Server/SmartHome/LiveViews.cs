using System.Runtime.CompilerServices;

namespace Jarvis.Server.SmartHome;

/// <summary>A picture of a live view, counted from its beginning.</summary>
internal sealed record LivePicture(long Number, ReadOnlyMemory<byte> Jpeg);

/// <summary>Live pictures of cameras. However many look, Frigate is asked once for each camera; who is slow gets fewer pictures, and holds up nobody.</summary>
internal sealed partial class LiveViews(Nvr nvr, TimeProvider time, ILogger<LiveViews> log)
{
    private static readonly TimeSpan UntilFirst = TimeSpan.FromSeconds(10);

    /// <summary>Longer than it takes to open the pictures anew.</summary>
    private static readonly TimeSpan LongestSilence = TimeSpan.FromSeconds(30);
    private readonly SharedViews<LiveView> _views = new();

    /// <summary>The pictures of a camera from now on, until nobody wants them any more.</summary>
    /// <exception cref="NvrException">Too many look already, or no pictures of it come, or come any more.</exception>
    public async IAsyncEnumerable<ReadOnlyMemory<byte>> WatchAsync(
        string camera,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var view = _views.Enter(camera, () => Open(camera));
        try
        {
            for (var seen = 0L; ; )
            {
                var picture = await view.NextAsync(
                    seen,
                    seen == 0 ? UntilFirst : LongestSilence,
                    time,
                    cancellationToken
                );
                seen = picture.Number;
                yield return picture.Jpeg;
            }
        }
        finally
        {
            _views.Leave(camera, view);
        }
    }

    private LiveView Open(string camera)
    {
        var view = new LiveView();
        _ = PumpAsync(camera, view);
        return view;
    }

    private async Task PumpAsync(string camera, LiveView view)
    {
        var (shortest, longest, patience) = (
            TimeSpan.FromSeconds(1),
            TimeSpan.FromSeconds(10),
            TimeSpan.FromSeconds(20)
        );
        for (
            var pause = shortest;
            !view.Closed.IsCancellationRequested;
            pause = pause * 2 < longest ? pause * 2 : longest
        )
        {
            try
            {
                var line = await nvr.GetAsync(view.Closed);
                using var silence = new CancellationTokenSource(patience, time);
                using var stop = CancellationTokenSource.CreateLinkedTokenSource(view.Closed, line.Gone, silence.Token);
                // Versions before 0.15 call the height h.
                using var response = await line.Client.OpenAsync(
                    $"api/{camera}?fps=5&height=480&h=480",
                    null,
                    stop.Token
                );
                await using var stream = await response.Content.ReadAsStreamAsync(stop.Token);
                var cutter = new JpegCutter(stream);
                while (await cutter.NextAsync(stop.Token) is { } picture)
                {
                    silence.CancelAfter(patience);
                    view.Show(picture);
                    pause = shortest;
                }
            }
            catch (NvrException e) when (e.Status is System.Net.HttpStatusCode.NotFound)
            {
                view.Fail(e);
                return;
            }
            catch (Exception e)
                when (e
                        is NvrException
                            or IOException
                            or HttpRequestException
                            or InvalidDataException
                            or OperationCanceledException
                )
            {
                if (e is NvrException)
                {
                    view.Trouble = e.Message;
                }

                if (!view.Closed.IsCancellationRequested)
                {
                    LogBroken(camera, e.Message);
                }
            }

            await Task.Delay(pause, time, view.Closed).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The live view of {Camera} broke off, and is opened anew: {Why}"
    )]
    private partial void LogBroken(string camera, string why);

    /// <summary>The last picture of a camera, and a bell for the next. Nothing else is kept, however slow somebody is.</summary>
    private sealed class LiveView : SharedView
    {
        private volatile LivePicture _last = new(0, default);
        private volatile TaskCompletionSource _bell = New();

        /// <summary>Why no pictures came when they were last asked for, if Frigate said so.</summary>
        public string? Trouble { get; set; }

        public async ValueTask<LivePicture> NextAsync(
            long seen,
            TimeSpan patience,
            TimeProvider time,
            CancellationToken cancellationToken
        )
        {
            while (true)
            {
                var bell = _bell;
                if (_last is { } last && last.Number > seen)
                {
                    return last;
                }

                try
                {
                    await bell.Task.WaitAsync(patience, time, cancellationToken);
                }
                catch (TimeoutException)
                {
                    throw new NvrException(Trouble ?? "No pictures come from this camera.");
                }
            }
        }

        public void Show(byte[] jpeg)
        {
            _last = new(_last.Number + 1, jpeg);
            Interlocked.Exchange(ref _bell, New()).TrySetResult();
        }

        public void Fail(Exception why) => _bell.TrySetException(why);

        private static TaskCompletionSource New() => new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
