using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>The QDevice as one node reports it. A cluster without a QDevice looks like one whose daemon has stopped.</summary>
internal sealed record QDeviceView(bool IsDaemonRunning, bool IsConnected, string? State, string? Host)
{
    /// <summary>The reporting node, if known.</summary>
    public string? Node { get; init; }

    public static QDeviceView From(QDeviceStatus? status) =>
        status is null or { State: null, Model: null }
            ? new(false, false, null, null)
            : new(true, status.IsConnected, status.State, status.Host);

    public static QDeviceView From(NodeQDeviceStatus response) => From(response.Status) with { Node = response.Node };
}
