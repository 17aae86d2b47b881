using System.Collections.Concurrent;
using System.Diagnostics;

namespace Jarvis.Server.Tests;

/// <summary>Records this process's requests to a Proxmox API, from the diagnostic events of the HTTP handler.</summary>
/// <param name="findOwner">Returns the requests of the current flow's clock, or null if it has none.</param>
internal sealed class ProxmoxRequestObserver(Func<PendingRequests?> findOwner)
    : IObserver<DiagnosticListener>,
        IObserver<KeyValuePair<string, object?>>
{
    // Unlike the activity events, these do not add trace headers to the request.
    private const string RequestEvent = "System.Net.Http.Request";
    private const string ResponseEvent = "System.Net.Http.Response";

    private readonly ConcurrentDictionary<Guid, PendingRequests> _owners = new();

    public void OnNext(DiagnosticListener value)
    {
        if (value.Name is "HttpHandlerDiagnosticListener")
        {
            value.Subscribe(this, name => name is RequestEvent or ResponseEvent);
        }
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        if (value.Key is RequestEvent)
        {
            var url = GetProperty<HttpRequestMessage>(value.Value!, "Request").RequestUri!;
            if (url.AbsolutePath.StartsWith("/api2/", StringComparison.Ordinal) && findOwner() is { } owner)
            {
                _owners[GetId()] = owner;
                owner.Add(GetId(), url);
            }
        }
        else if (value.Key is ResponseEvent && _owners.TryRemove(GetId(), out var owner))
        {
            owner.Remove(GetId());
        }

        Guid GetId() => GetProperty<Guid>(value.Value!, "LoggingRequestId");
    }

    public void OnCompleted() { }

    public void OnError(Exception error) { }

    private static T GetProperty<T>(object payload, string name) =>
        (T)payload.GetType().GetProperty(name)!.GetValue(payload)!;
}
