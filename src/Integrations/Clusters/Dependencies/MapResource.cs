using System.Text.Json.Serialization;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Clusters;

[JsonConverter(typeof(CamelCaseEnumConverter<MapResourceType>))]
public enum MapResourceType
{
    Guest,
    Storage,
    Node,
    Volume,
    Pool,
    Disk,
    App,
    Ups,
}

/// <summary>Something that can depend on another resource. <c>Id</c> is unique within its type and cluster.</summary>
internal sealed record MapResource(MapResourceType Type, string Id, string Name)
{
    /// <summary>Set for a guest, and for an app inside one.</summary>
    public int? Vmid { get; private init; }

    /// <summary>Null unless the resource is a guest, a storage or a node.</summary>
    public string? Target =>
        Type switch
        {
            MapResourceType.Guest => ResourceRef.Guest(Vmid!.Value).ToString(),
            MapResourceType.Storage => ResourceRef.Storage(Id).ToString(),
            MapResourceType.Node => ResourceRef.Node(Id).ToString(),
            _ => null,
        };

    public static MapResource Guest(GuestView guest) =>
        new(MapResourceType.Guest, guest.Ref.Id!, guest.DisplayName) { Vmid = guest.Vmid };

    public static MapResource Node(string name) => new(MapResourceType.Node, name, name);

    public static MapResource Storage(StorageView storage) => new(MapResourceType.Storage, storage.Id, storage.Id);

    /// <summary>On another node, the ID of a local volume means another volume.</summary>
    public static MapResource Volume(StorageView storage, string volumeId) =>
        new(MapResourceType.Volume, $"{storage.Id} {volumeId}", volumeId);

    /// <summary>A ZFS pool, an LVM volume group or a thin pool.</summary>
    public static MapResource Pool(string node, string name) => OnNode(MapResourceType.Pool, node, name);

    public static MapResource Disk(string node, string device) => OnNode(MapResourceType.Disk, node, device);

    public static MapResource App(int vmid, string id, string name) =>
        new(MapResourceType.App, id, name) { Vmid = vmid };

    /// <summary>Whether the current caller may see the resource.</summary>
    public bool IsVisible(LiveCluster cluster) =>
        Type switch
        {
            MapResourceType.Guest or MapResourceType.App => cluster.CanSeeGuest(Vmid),
            MapResourceType.Storage => cluster.Current.Storage(Id) is not null,
            MapResourceType.Node => cluster.Current.Node(Id) is not null,
            _ => cluster.CanSeeAll(),
        };

    private static MapResource OnNode(MapResourceType type, string node, string name) =>
        new(type, $"{node}/{name}", $"{name} on {node}");
}
