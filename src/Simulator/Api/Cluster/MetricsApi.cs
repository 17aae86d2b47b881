using System.Globalization;
using System.Text.Json;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>Historical metrics (rrddata) and the metrics export.</summary>
internal static class MetricsApi
{
    public static void Node(ApiCall call, Utf8JsonWriter json) =>
        Write(
            call.Cluster.Rrd.GetRows(
                call.Cluster.GetNode(call.Node),
                call.GetRequired("timeframe"),
                WantsMaximum(call)
            ),
            json
        );

    public static void Guest(ApiCall call, Utf8JsonWriter json)
    {
        var guest = call.Cluster.FindGuest(call.VmId);
        if (guest is null || guest.Node != call.Node || guest.Kind != call.Kind)
        {
            _ = call.Guest;
        }

        Write(call.Cluster.Rrd.GetRows(guest!, call.GetRequired("timeframe"), WantsMaximum(call)), json);
    }

    public static void Storage(ApiCall call, Utf8JsonWriter json) =>
        Write(
            call.Cluster.Rrd.GetRows(
                call.Cluster.GetStorage(call.Path["storage"]),
                call.Node,
                call.GetRequired("timeframe")
            ),
            json
        );

    public static void Export(ApiCall call, Utf8JsonWriter json)
    {
        var view = call.Cluster.Status.View;
        var timestamp = view.At.ToUnixTimeSeconds();
        json.WriteStartObject();
        json.WriteStartArray("data"u8);
        foreach (var row in view.Nodes)
        {
            if (row.Sample is { } sample && (!call.GetFlag("local-only") || row.Node.Name == call.LocalNode))
            {
                var id = "node/" + row.Node.Name;
                WriteMetric(json, id, timestamp, "cpu_current", "gauge", sample.Cpu);
                WriteMetric(json, id, timestamp, "mem_used", "gauge", sample.MemoryUsed);
                WriteMetric(json, id, timestamp, "mem_total", "gauge", sample.MemoryTotal);
                WriteMetric(json, id, timestamp, "net_in", "derive", sample.NetIn);
                WriteMetric(json, id, timestamp, "net_out", "derive", sample.NetOut);
                WriteMetric(json, id, timestamp, "uptime", "gauge", sample.Uptime);
            }
        }

        foreach (var row in view.Guests)
        {
            if (row.HasData && (!call.GetFlag("local-only") || row.Node == call.LocalNode))
            {
                var id = string.Create(CultureInfo.InvariantCulture, $"{row.Guest.TypeName}/{row.Guest.VmId}");
                WriteMetric(json, id, timestamp, "cpu_current", "gauge", row.Sample.Cpu);
                WriteMetric(json, id, timestamp, "mem_used", "gauge", row.Sample.Memory);
                WriteMetric(json, id, timestamp, "net_in", "derive", row.Sample.NetIn);
                WriteMetric(json, id, timestamp, "net_out", "derive", row.Sample.NetOut);
            }
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    private static bool WantsMaximum(ApiCall call) => call.GetOptional("cf") == "MAX";

    private static void Write(IReadOnlyList<RrdRow> rows, Utf8JsonWriter json) => json.WriteObjectArray(rows, row =>
        {
            json.WriteNumber("time"u8, row.Time);
            foreach (var (name, value) in row.Values)
            {
                json.WriteNumber(name, value);
            }
        });

    private static void WriteMetric(
        Utf8JsonWriter json,
        string id,
        long timestamp,
        string metric,
        string type,
        double value
    )
    {
        json.WriteStartObject();
        json.WriteString("id"u8, id);
        json.WriteString("metric"u8, metric);
        json.WriteString("type"u8, type);
        json.WriteNumber("timestamp"u8, timestamp);
        json.WriteNumber("value"u8, value);
        json.WriteEndObject();
    }
}
