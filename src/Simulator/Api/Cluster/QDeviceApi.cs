using System.Text.Json;

namespace Jarvis.Simulator.Api;

/// <summary>The QDevice status; an empty object in a cluster without a QDevice, or on a node whose daemon is stopped.</summary>
internal static class QDeviceApi
{
    public static void Status(ApiCall call, Utf8JsonWriter json)
    {
        json.WriteStartObject();
        var isStopped = call.Cluster.Faults.OfKind("qdevice-stopped").Any(fault => fault.Target == call.LocalNode);
        if (!isStopped && call.Cluster.Quorum.QDevice is { } device)
        {
            json.WriteString("Model"u8, "Net");
            json.WriteString("Algorithm"u8, device.Algorithm);
            json.WriteString("QNetd host"u8, "127.0.0.1:5403");
            json.WriteString("Tie-breaker"u8, "Node with lowest node ID");
            json.WriteString("State"u8, device.Connected ? "Connected" : "Connect failed");
        }

        json.WriteEndObject();
    }
}
