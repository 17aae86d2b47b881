using System.Text.Json;
using Jarvis.Simulator.Nut;

namespace Jarvis.Simulator.Hosting;

/// <summary>The JSON line that the program prints when it is ready for requests.</summary>
internal static class ReadyLine
{
    public static void Write(Utf8JsonWriter json, SimulatorHost host)
    {
        json.WriteStartObject();
        json.WriteBoolean("ready"u8, true);
        json.WriteStartArray("endpoints"u8);
        foreach (var endpoint in host.Endpoints)
        {
            json.WriteStringValue(endpoint.AbsoluteUri.TrimEnd('/'));
        }

        json.WriteEndArray();
        json.WriteStartObject("fingerprints"u8);
        foreach (var (node, fingerprint) in host.Fingerprints)
        {
            json.WriteString(node, fingerprint);
        }

        json.WriteEndObject();
        json.WriteString("caFile"u8, host.CaFile);
        if (host.Admin is { } admin)
        {
            json.WriteString("admin"u8, admin.AbsoluteUri.TrimEnd('/'));
        }

        if (host.Token is { } token)
        {
            json.WriteString("token"u8, token);
        }

        if (host.BackupServer is { } pbs)
        {
            json.WriteStartObject("pbs"u8);
            json.WriteString("address"u8, pbs.Address.AbsoluteUri.TrimEnd('/'));
            json.WriteString("fingerprint"u8, pbs.Fingerprint);
            json.WriteString("token"u8, pbs.Token);
            json.WriteEndObject();
        }

        if (host.Nut is { } nut)
        {
            json.WriteStartObject("nut"u8);
            json.WriteNumber("port"u8, nut.Port);
            json.WriteString("upsName"u8, NutHost.UpsName);
            json.WriteEndObject();
        }

        if (host.PveumToken is { } created)
        {
            json.WriteString("pveumToken"u8, created);
        }

        json.WriteEndObject();
    }
}
