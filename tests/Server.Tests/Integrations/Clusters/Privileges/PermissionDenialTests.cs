using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class PermissionDenialTests
{
    private const string TokenId = "mon@pve!api";
    private const string StartPath = "/nodes/pve1/qemu/100/status/start";

    [Fact]
    public void A_denial_names_the_token_the_privilege_the_path_and_the_commands() =>
        Assert.Equal(
            "The API token mon@pve!api lacks VM.PowerMgmt on /vms/100. "
                + "To grant access on the whole cluster, run this as root on a node: "
                + "`pveum role add Jarvis-VM.PowerMgmt --privs VM.PowerMgmt ; "
                + "pveum role modify Jarvis-VM.PowerMgmt --privs VM.PowerMgmt --append 1 ; "
                + "pveum acl modify / --roles Jarvis-VM.PowerMgmt --users mon@pve --tokens 'mon@pve!api'`",
            Explain("Permission check failed (/vms/100, VM.PowerMgmt)")?.Message
        );

    [Theory]
    [InlineData("(/vms/100, VM.Snapshot|VM.Snapshot.Rollback)", "VM.Snapshot on /vms/100", "--privs VM.Snapshot")]
    [InlineData(
        "(/storage/a-b, Datastore.AllocateSpace|Datastore.Audit)",
        "Datastore.Audit on /storage/a-b",
        "PVEAuditor"
    )]
    [InlineData("(/vms/100, VM.GuestAgent.Audit|VM.GuestAgent.Unrestricted)", "VM.GuestAgent.Audit on", "PVEAuditor")]
    [InlineData("(/vms/100, VM.Config.Disk|VM.Config.CPU)", "VM.Config.* on /vms/100", "VM.Config.Memory")]
    [InlineData(
        "(/sdn/zones/localnetwork/vmbr0/20, SDN.Use)",
        "SDN.Use on /sdn/zones/localnetwork/vmbr0/20",
        "SDN.Use"
    )]
    [InlineData("(/mapping/pci/gpu_1, Mapping.Use)", "Mapping.Use on /mapping/pci/gpu_1", "--privs Mapping.Use")]
    public void Each_form_of_a_named_denial_gets_a_command(string detail, string lacks, string command)
    {
        var denial = Explain($"Permission check failed {detail}");

        Assert.Contains($"lacks {lacks}", denial?.Message, StringComparison.Ordinal);
        Assert.Contains(command, denial!.Commands[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("POST", "/nodes/pve1/lxc", "lacks VM.Allocate on /vms.")]
    [InlineData("POST", "/nodes/pve1/qemu/100/clone", "lacks VM.Allocate on /vms.")]
    [InlineData("GET", "/nodes/pve1/disks/list?skipsmart=1", "lacks Sys.Audit on /.")]
    [InlineData("POST", StartPath, "without naming a privilege")]
    public void A_denial_without_details_is_explained_by_its_endpoint(string method, string path, string expected) =>
        Assert.Contains(expected, Explain("Permission check failed", method, path)?.Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("Permission check failed (user != root@pam)")]
    [InlineData("Permission check failed (mount point type bind is only allowed for root@pam)")]
    [InlineData("only root can set 'hostpci0' config for non-mapped devices")]
    public void No_command_is_offered_for_what_only_root_may_do(string reason)
    {
        var denial = Explain(reason);

        Assert.Contains("as root@pam", denial?.Message, StringComparison.Ordinal);
        Assert.Empty(denial!.Commands);
    }

    [Theory]
    [InlineData("Forbidden")]
    [InlineData("Permission check failed (pool 'prod' does not exist)")]
    [InlineData("Permission check failed (/access, Permissions.Modify)")]
    [InlineData("Permission check failed (/vms/100, VM.Backup and more)")]
    public void Other_errors_keep_their_own_message(string reason) => Assert.Null(Explain(reason));

    [Theory]
    [InlineData("GET", "VM.Monitor", "JarvisAgent")]
    [InlineData("GET", "VM.Config.Disk", "JarvisDisks")]
    [InlineData("POST", "Sys.Modify", "JarvisUpdates")]
    [InlineData("POST", "VM.Console", "JarvisConsoles")]
    public void An_optional_privilege_comes_with_its_documented_role_and_risk(
        string method,
        string privilege,
        string role
    )
    {
        var denial = Explain($"Permission check failed (/vms/100, {privilege})", method);

        Assert.Equal($"pveum role add {role} --privs {privilege}", denial?.Commands[0]);
        Assert.Contains(PrivilegeCatalog.FindOptionalRole(privilege)!.Risk, denial?.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_write_privilege_for_a_read_comes_with_its_risk_and_cannot_edit_roles()
    {
        var denial = Explain("Permission check failed (/nodes/pve1, Sys.Modify)", "GET", "/nodes/pve1/apt/update");

        Assert.Contains("Sys.Modify also allows changing", denial?.Message, StringComparison.Ordinal);
        Assert.Equal("pveum acl modify /access --roles PVEAuditor --tokens 'mon@pve!api'", denial!.Commands[^1]);
    }

    [Theory]
    [InlineData("unable to restore VM 200 - Permission check failed (/mapping/usb/key, Mapping.Use)", "", true)]
    [InlineData("job errors", "ERROR: Permission check failed (/mapping/usb/key, Mapping.Use)", true)]
    [InlineData("no space left on device", "WARN: only root can restore lxc.* settings", false)]
    public void A_task_is_explained_by_its_exit_status_or_log(string exitStatus, string logLine, bool isDenied)
    {
        var task = new TaskResult
        {
            Upid = Upid.Parse("UPID:pve1:00000D07:0000DAB9:5FBE5E87:qmrestore:200:mon@pve!api:"),
            Outcome = TaskOutcome.Error,
            ExitStatus = exitStatus,
            Duration = TimeSpan.Zero,
            LastLogLines = [logLine],
        };

        Assert.Matches(
            isDenied ? "lacks Mapping.Use on /mapping/usb/key.*--privs Mapping.Use" : "^$",
            PermissionDenial.FromTask(task, TokenId)?.Message ?? ""
        );
    }

    [Fact]
    public void Targets_that_lack_the_same_privilege_share_a_general_message()
    {
        var first = Explain("Permission check failed (/vms/100, VM.PowerMgmt)")!.ToApiError();
        var second = Explain("Permission check failed (/vms/101, VM.PowerMgmt)")!.ToApiError();

        Assert.Contains("lacks VM.PowerMgmt on /vms.", first.GeneralDetail, StringComparison.Ordinal);
        Assert.Equal(first.GeneralDetail, second.GeneralDetail);
    }

    [Fact]
    public void Voice_reads_the_missing_privilege_but_not_the_commands() =>
        Assert.Equal(
            [
                "The API token mon@pve!api lacks VM.PowerMgmt on /vms/100.",
                "To grant access on the whole cluster, run this as root on a node:",
            ],
            SentenceSplitter.Split(Explain("Permission check failed (/vms/100, VM.PowerMgmt)")!.Message)
        );

    private static PermissionDenial? Explain(string reason, string method = "POST", string path = StartPath) =>
        PermissionDenial.FromRequest(
            new ProxmoxException(ProxmoxFailure.Forbidden, reason)
            {
                Reason = reason,
                Method = method,
                Path = path,
            },
            TokenId
        );
}
