using System.Collections.Concurrent;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Jarvis.Simulator.Nvr;

/// <summary>A running double of Frigate with cameras that draw their own pictures, over plain HTTP.</summary>
public sealed class NvrHost : IAsyncDisposable
{
    private readonly WebApplication app;
    private readonly VirtualNvr nvr;
    private readonly ConcurrentDictionary<string, int> streams;
    private readonly ConcurrentDictionary<string, int> asked;
    private readonly VideoSessions videos;

    private NvrHost(
        WebApplication app,
        VirtualNvr nvr,
        ConcurrentDictionary<string, int> streams,
        ConcurrentDictionary<string, int> asked,
        VideoSessions videos
    ) => (this.app, this.nvr, this.streams, this.asked, this.videos) = (app, nvr, streams, asked, videos);

    public Uri Address => new(app.Urls.Single());

    /// <summary>How often a live stream of a camera was opened.</summary>
    public IReadOnlyDictionary<string, int> Streams => streams;

    /// <summary>How often the live video of a camera was opened.</summary>
    public IReadOnlyDictionary<string, int> Videos => videos.Opened;

    /// <summary>How many videos are open now.</summary>
    public int OpenVideos => videos.Count;

    /// <summary>How often each path was asked for.</summary>
    public IReadOnlyDictionary<string, int> Asked => asked;

    /// <exception cref="ArgumentException">There is no such version.</exception>
    /// <exception cref="IOException">The port is taken.</exception>
    public static async Task<NvrHost> StartAsync(
        NvrOptions options,
        TimeProvider clock,
        CancellationToken cancellationToken
    )
    {
        if (options.Version is not ("0.13" or "0.14" or "0.15" or "0.16" or "0.17"))
        {
            throw new ArgumentException(
                $"version {options.Version} is not simulated; legal are 0.13, 0.14, 0.15, 0.16 and 0.17",
                nameof(options)
            );
        }

        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder
            .WebHost.UseKestrelCore()
            .ConfigureKestrel(kestrel =>
            {
                kestrel.AddServerHeader = false;
                kestrel.Listen(options.Listen, listen => listen.Protocols = HttpProtocols.Http1);
            });
        var app = builder.Build();
        var nvr = new VirtualNvr(options, clock);
        var (streams, asked) = (new ConcurrentDictionary<string, int>(), new ConcurrentDictionary<string, int>());
        var videos = new VideoSessions(nvr, clock);
        var api = new NvrApi(nvr, options, clock, streams, asked, videos);
        app.UseWebSockets();
        app.Run(api.ServeAsync);
        try
        {
            await app.StartAsync(cancellationToken);
        }
        catch
        {
            await app.DisposeAsync();
            throw;
        }

        return new(app, nvr, streams, asked, videos);
    }

    /// <summary>Somebody or something comes into a camera's sight now; gives the id of the tracked object.</summary>
    /// <param name="camera">front_door, driveway, garden or garage.</param>
    /// <param name="label">person, car, cat or dog.</param>
    /// <param name="face">Who is recognised, if anybody.</param>
    /// <param name="faceAfter">How long that takes.</param>
    /// <param name="stays">How long they are in sight.</param>
    public string Send(
        string camera,
        string label = "person",
        string? face = null,
        TimeSpan faceAfter = default,
        TimeSpan? stays = null
    ) => nvr.Add(camera, label, face, faceAfter, stays ?? TimeSpan.FromSeconds(30));

    /// <summary>Every video breaks off, as when go2rtc is started anew.</summary>
    public void DropVideos() => videos.Drop();

    public async ValueTask DisposeAsync()
    {
        // A stream that is being watched would never end by itself.
        await app.StopAsync(new CancellationToken(canceled: true));
        await app.DisposeAsync();
    }
}
