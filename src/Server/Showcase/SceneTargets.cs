using Jarvis.Maintenance.GuestChanges;

namespace Jarvis.Server.Showcase;

/// <summary>An edit that leaves a bracket open, on which a simulated app fails.</summary>
internal sealed record SceneEdit(int Vmid, FileChange File, string Reload, GuestCheck Check);

/// <summary>The VMIDs that the scenes use in a scenario, in order of preference. Scenes that change a guest share none.</summary>
/// <param name="Crash">Containers that HA does not manage.</param>
/// <param name="Update">Guests with apps and snapshots. Only one without a reachable port is rolled back automatically.</param>
/// <param name="Backups">Guests on different nodes, whose backups fill the storage <c>local</c>.</param>
/// <param name="Job">Containers with a storage that supports snapshots.</param>
/// <param name="Edit">A guest, and the edit that breaks one of its apps.</param>
internal sealed record SceneTargets(int[] Crash, int[] Update, int[] Backups, int[] Job, SceneEdit Edit)
{
    private static readonly SceneEdit GiteaEdit = new(
        123,
        new("/etc/gitea/app.ini", Edits: [new("\n[attachment\nMAX_SIZE = 500")]),
        "systemctl restart gitea",
        new(GuestCheckKind.Unit, "gitea")
    );

    private static readonly SceneEdit NginxEdit = new(
        100,
        new(
            "/etc/nginx/conf.d/shop.conf",
            Edits:
            [
                new("    location /upload {\n        client_max_body_size 500m;\n    location / {", "    location / {"),
            ]
        ),
        "systemctl restart nginx",
        new(GuestCheckKind.Unit, "nginx")
    );

    private static readonly SceneEdit FleetEdit = new(
        110,
        new("/etc/shop/uploads.ini", "[uploads\nmax_size = 500M\n"),
        "docker restart shop",
        new(GuestCheckKind.Container, "shop")
    );

    public static SceneTargets For(string scenario) =>
        scenario switch
        {
            "homelab" => new([110, 126, 112, 114], [124, 104], [100, 127, 121], [125, 107], GiteaEdit),
            "three-nodes" => new([103], [104], [100, 102, 104], [101], NginxEdit),
            _ => new([103, 106, 109], [101, 102], [104, 105, 107], [112, 115], FleetEdit),
        };
}
