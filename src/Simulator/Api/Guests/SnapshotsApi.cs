using System.Text.Json;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>Snapshots of a guest, with the pseudo entry "current" at the end.</summary>
internal static class SnapshotsApi
{
    public static void List(ApiCall call, Utf8JsonWriter json)
    {
        var guest = call.Guest;
        json.WriteStartArray();
        foreach (var snapshot in guest.Snapshots)
        {
            json.WriteStartObject();
            json.WriteString("name"u8, snapshot.Name);
            json.WriteString("description"u8, snapshot.Description);
            json.WriteNumber("snaptime"u8, snapshot.CreatedAt.ToUnixTimeSeconds());
            json.WriteOptionalString("parent"u8, snapshot.Parent);
            json.WriteOptionalString("snapstate"u8, snapshot.State);
            if (guest.Kind == GuestKind.Qemu)
            {
                json.WriteFlag("vmstate"u8, snapshot.WithMemory);
            }

            json.WriteEndObject();
        }

        json.WriteStartObject();
        json.WriteString("name"u8, "current");
        json.WriteString("description"u8, "You are here!");
        json.WriteString("digest"u8, guest.Config.Digest);
        json.WriteFlag("running"u8, guest.Running);
        json.WriteOptionalString("parent"u8, guest.SnapshotParent);
        json.WriteEndObject();
        json.WriteEndArray();
    }

    public static void Create(ApiCall call, Utf8JsonWriter json) =>
        json.WriteStringValue(
            call.Cluster.Snapshots.Create(
                call.Guest,
                call.GetRequired("snapname"),
                call.User,
                call.GetOptional("description") ?? "",
                call.GetFlag("vmstate")
            )
        );

    public static void Rollback(ApiCall call, Utf8JsonWriter json) =>
        json.WriteStringValue(
            call.Cluster.Snapshots.Rollback(call.Guest, call.Path["snapname"], call.User, call.GetFlag("start"))
        );

    public static void Remove(ApiCall call, Utf8JsonWriter json) =>
        json.WriteStringValue(
            call.Cluster.Snapshots.Delete(call.Guest, call.Path["snapname"], call.User, call.GetFlag("force"))
        );

    public static void Read(ApiCall call, Utf8JsonWriter json)
    {
        var guest = call.Guest;
        WriteConfig(guest.GetSnapshot(call.Path["snapname"]), guest.Kind, json);
    }

    public static void WriteConfig(GuestSnapshot snapshot, GuestKind kind, Utf8JsonWriter json)
    {
        json.WriteStartObject();
        foreach (var (key, value) in snapshot.Config.Values)
        {
            ConfigApi.WriteValue(json, kind, key, value);
        }

        json.WriteNumber("snaptime"u8, snapshot.CreatedAt.ToUnixTimeSeconds());
        json.WriteOptionalString("parent"u8, snapshot.Parent);
        json.WriteString("digest"u8, snapshot.Config.Digest);
        json.WriteEndObject();
    }
}
