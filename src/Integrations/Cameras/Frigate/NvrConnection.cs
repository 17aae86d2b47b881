using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Cameras;

/// <summary>A connection to one Frigate server, valid until the settings change.</summary>
internal sealed class NvrConnection : IDisposable
{
    private readonly CancellationTokenSource _closed = new();

    public NvrConnection(
        NvrSettings settings,
        string? password,
        string? brokerPassword,
        OutboundTransport transport,
        bool simulated
    )
    {
        Settings = settings;
        BrokerPassword = brokerPassword;
        Simulated = simulated;
        Closed = _closed.Token;
        Client = new(settings, password, transport);
    }

    public NvrSettings Settings { get; }

    public FrigateClient Client { get; }

    public string? BrokerPassword { get; }

    public bool Simulated { get; }

    /// <summary>Cancelled when the connection is disposed.</summary>
    public CancellationToken Closed { get; }

    public void Dispose()
    {
        _closed.Cancel();
        Client.Dispose();
        _closed.Dispose();
    }
}
