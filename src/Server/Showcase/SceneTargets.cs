namespace Jarvis.Server.Showcase;

/// <summary>The VMIDs that the scenes use in a scenario, in order of preference. Scenes that change a guest share none.</summary>
/// <param name="Crash">Containers that HA does not manage.</param>
/// <param name="Update">Guests with apps and a storage that supports snapshots.</param>
/// <param name="Backups">Guests on different nodes, whose backups fill the storage <c>local</c>.</param>
/// <param name="Job">Containers with a storage that supports snapshots.</param>
internal sealed record SceneTargets(int[] Crash, int[] Update, int[] Backups, int[] Job)
{
    public static SceneTargets For(string scenario) =>
        scenario switch
        {
            "homelab" => new([110, 126, 112, 114], [104, 103], [100, 127, 121], [125, 107]),
            "three-nodes" => new([103], [104], [100, 102, 104], [101]),
            _ => new([103, 106, 109], [101, 102], [104, 105, 107], [112, 115]),
        };
}
