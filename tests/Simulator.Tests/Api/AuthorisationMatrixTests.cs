using Jarvis.Simulator.Api;

namespace Jarvis.Simulator.Tests.Api;

public sealed class AuthorisationMatrixTests
{
    private static readonly Dictionary<string, string> Samples = new(StringComparer.Ordinal)
    {
        ["node"] = "pve2",
        ["vmid"] = "102",
        ["storage"] = "nfs",
        ["snapname"] = "before-upgrade",
        ["userid"] = "ann@pve",
        ["tokenid"] = "one",
        ["upid"] = "UPID:pve2:00000001:00000001:00000001:qmstart:100:root@pam:",
        ["sid"] = "vm:100",
        ["id"] = "backup-3f6c1a70-41d2",
        ["poolid"] = "prod",
        ["groupid"] = "ops",
        ["group"] = "main",
        ["rule"] = "main",
        ["roleid"] = "PVEAuditor",
        ["name"] = "tank",
        ["service"] = "cron",
        ["flag"] = "noout",
        ["iface"] = "vmbr0",
        ["pos"] = "0",
        ["cidr*"] = "10.0.0.0/24",
        ["volume*"] = "nfs:iso%2Fx.iso",
    };

    [Fact]
    public async Task Only_the_sign_in_endpoints_work_without_credentials()
    {
        await using var rig = await Rig.StartAsync();
        rig.Authorization = null;
        var unauthenticated = new List<string>();
        foreach (var endpoint in EndpointTable.All())
        {
            if ((await rig.SendAsync(rig.Request(endpoint.Method, BuildSamplePath(endpoint)))).Status != 401)
            {
                unauthenticated.Add($"{endpoint.Method} {endpoint.Path}");
            }
        }

        Assert.Equal(
            ["GET /access/domains", "GET /access/ticket", "POST /access/ticket", "POST /access/vncticket"],
            unauthenticated.Order()
        );
    }

    [Fact]
    public async Task A_token_without_privileges_is_denied_by_every_endpoint_that_requires_some()
    {
        await using var rig = await Rig.StartAsync();
        var created = await rig.PostAsync("/access/users/root@pam/token/bare", ("privsep", "1"));
        rig.UseToken("root@pam!bare=" + created.Data.GetProperty("value").GetString());
        var checkedCount = 0;
        foreach (
            var endpoint in EndpointTable
                .All()
                .Where(e => e.Privileges is not (RequestValidator.World or RequestValidator.All) && !e.IsUpload)
        )
        {
            var reply = await rig.SendAsync(rig.Request(endpoint.Method, BuildSamplePath(endpoint)));
            Assert.True(reply.Status == 403, $"{endpoint.Method} {endpoint.Path}: {reply.Status} {reply.Reason}");
            var isFirstCheckAChoice =
                endpoint.AllowsTokens
                && endpoint.Privileges.Split(" and ")[0].Contains(" or ", StringComparison.Ordinal);
            Assert.Matches(
                isFirstCheckAChoice ? "^Permission check failed$" : @"^Permission check failed \(.+\)$",
                reply.Reason
            );
            checkedCount++;
        }

        Assert.True(checkedCount > 100);
    }

    [Fact]
    public async Task A_token_without_privileges_cannot_change_anything()
    {
        await using var rig = await Rig.StartAsync();
        var created = await rig.PostAsync("/access/users/root@pam/token/bare", ("privsep", "1"));
        rig.UseToken("root@pam!bare=" + created.Data.GetProperty("value").GetString());
        var before = rig.Host.Cluster.Serializer.GetCanonicalState().Hash;
        Reply[] replies =
        [
            await rig.PostAsync("/nodes/pve2/vzdump", ("vmid", "102"), ("storage", "nfs")),
            await rig.PostAsync("/nodes/pve2/qemu", ("vmid", "300")),
            await rig.PostAsync("/nodes/pve2/startall"),
            await rig.PostAsync("/nodes/pve2/stopall", ("vms", "102")),
            await rig.PostAsync("/nodes/pve2/migrateall", ("target", "pve1")),
            await rig.PutAsync("/access/acl", ("path", "/"), ("roles", "Administrator"), ("tokens", "root@pam!bare")),
            await rig.DeleteAsync("/nodes/pve1/storage/local/content/local:iso%2Fdebian-13.2.0-amd64-netinst.iso"),
            await rig.DeleteAsync("/nodes/pve1/storage/nfs/prunebackups?prune-backups=keep-last%3D1"),
            await rig.PutAsync(
                "/nodes/pve1/storage/local/content/local:iso%2Fdebian-13.2.0-amd64-netinst.iso",
                ("notes", "x")
            ),
        ];
        Assert.All(replies, r => Assert.True(r.Status == 403, $"{r.Status} {r.Reason}"));
        Assert.Equal(before, rig.Host.Cluster.Serializer.GetCanonicalState().Hash);
    }

    private static string BuildSamplePath(PveEndpoint endpoint) =>
        "/"
        + string.Join(
            '/',
            endpoint.Segments.Select(s =>
                s.StartsWith('{')
                    ? s.Contains("vmid", StringComparison.Ordinal)
                    && endpoint.Path.Contains("/lxc/", StringComparison.Ordinal)
                        ? "103"
                        : Samples[s.Trim('{', '}')]
                    : s
            )
        );
}
