using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>A new check with its first result. <c>url</c> is the address that an HTTP check requests.</summary>
public sealed record AddedServiceCheck(string Name, string? Url, ServiceCheckStatus Status, string Message)
{
    public UndoCall? Undo { get; init; }
}

/// <summary>
/// Tools that add and delete service checks. A check makes Jarvis connect to an address, so only an administrator can
/// approve one, and it cannot test the text of a response.
/// </summary>
internal sealed class ServiceCheckEditTools(
    TargetResolver resolver,
    ServiceCheckRegistry registry,
    Lazy<IGuestServiceChecks> runner,
    GuestSystemReader system
)
{
    public const string AddTool = "add_service_check";
    public const string DeleteTool = "delete_service_check";

    [Tool(Tier.Red, MinRole = Role.Admin, Outline = nameof(OutlineAdd))]
    [Description(
        "Monitors a service of a guest every minute. Specify one of port, unit and container. As a step of a job, its URL "
            + "becomes the address in the job's report."
    )]
    [Examples(
        "add a service check for port {number} of {guest}",
        "monitor port {number} on {guest}",
        "set up an HTTP check for {guest}",
        "create an uptime monitor for {guest}"
    )]
    [ReadBack("the guest's service checks")]
    [Phrase("add a service check[ of port {port}] to {guest}")]
    [Traits(ToolTraits.NotSchedulable)]
    [OfferedTo(Audiences.LargeChat)]
    public async Task<Planned<AddedServiceCheck>> AddServiceCheckAsync(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest,
        [Range(1, 65_535)] int? port = null,
        PortProtocol protocol = PortProtocol.Http,
        [Description(PortUrl.PathDescription), Format(ValueFormat.Strict), Length(1, 200)] string path = "/",
        [Description("the name by which users reach it; default: the guest's address"), Format(ValueFormat.Strict)]
        [Length(1, HostNames.MaxLength)]
            string? host = null,
        [Description("a systemd unit"), Format(ValueFormat.Strict), Length(1, 255)] string? unit = null,
        [Description("a Docker container"), Format(ValueFormat.Strict), Length(1, 255)] string? container = null,
        [Length(1, 60)] string? name = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var address = port is null || host is not null ? null : await system.RequireAddressAsync(handle);
        var settings = new Request(port, protocol, path, host, unit, container, name).ToSettings(address);
        if (await registry.FindAsync(handle.Cluster.Key, handle.Vmid, settings.Name, cancellationToken) is { } existing)
        {
            throw new WrongStateException(
                $"{handle.Guest.DisplayName} already has a check named “{settings.Name}”.",
                "name"
            )
            {
                Kind = existing.Settings == settings ? StateErrorKind.AlreadyDone : StateErrorKind.Changeable,
            };
        }

        var target = settings.Port is { } number
            ? $"port {PlanText.FormatNumber(number)} of {settings.Target}"
            : settings.Target;
        var headline = $"Add the service check “{settings.Name}” to {handle.Guest.DisplayName}";
        var plan = new Plan
        {
            Summary = $"{headline}. It tests {target} every minute.",
            Headline = headline,
            WarningDetails = address is null
                ? []
                : [PlanWarning.Note("The check keeps this address. If it comes from DHCP, reserve it for the guest.")],
            Binds = address is null ? [] : [address],
            BindsOnlyState = true,
            Undo = "delete the check",
        };
        return new(plan, (run, cancellationToken) => AddAsync(handle, settings, run, cancellationToken));
    }

    [Tool(Tier.Red, Outside = false, MinRole = Role.Admin)]
    [Description("Deletes a service check of a guest, with its history.")]
    [Examples(
        "delete the service check {name} of {guest}",
        "remove the HTTP check from {guest}",
        "stop monitoring the port of {guest}",
        "drop the uptime monitor of {guest}"
    )]
    [ReadBack("the guest's service checks")]
    [Destructive]
    [Phrase("delete a service check of {guest}")]
    [Traits(ToolTraits.NotSchedulable)]
    public async Task<Planned<string>> DeleteServiceCheckAsync(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest,
        [Length(1, 60)] string name,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var check = await registry.FindAsync(handle.Cluster.Key, handle.Vmid, name, cancellationToken)
            ?? throw new WrongStateException(
                $"{handle.Guest.DisplayName} has no service check with this name.",
                "name"
            );
        var plan = new Plan
        {
            Summary =
                $"Delete the service check “{check.Settings.Name}” of {handle.Guest.DisplayName}, with its history.",
        };
        return new(plan, (run, cancellationToken) => DeleteAsync(handle, check, run, cancellationToken));
    }

    // Refuses invalid arguments before the job's first step runs.
    private static StepOutline OutlineAdd(
        int? port,
        PortProtocol protocol,
        string path,
        string? host,
        string? unit,
        string? container,
        string? name
    )
    {
        new Request(port, protocol, path, host, unit, container, name).ToSettings("localhost");
        return new();
    }

    private async Task<AddedServiceCheck> AddAsync(
        GuestHandle handle,
        ServiceCheckSettings settings,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var added = await registry.AddAsync(handle.Cluster.Key, handle.Vmid, settings, cancellationToken);
        var id = added.Value?.Definition.Id ?? throw new WrongStateException(added.Error!.Detail);
        run.Report(Verification.Verified($"{handle.Guest.DisplayName} has the service check"));
        var results = await runner.Value.RunAsync(handle.Cluster.Key, handle.Vmid, cancellationToken);
        var first = results.First(result => result.Id == id);
        return new(
            settings.Name,
            settings.Kind is ServiceCheckKind.Http ? settings.Target : null,
            first.Status,
            first.Message
        )
        {
            Undo = UndoCall.Create(DeleteTool, handle, new() { ["name"] = settings.Name }),
        };
    }

    private async Task<string> DeleteAsync(
        GuestHandle handle,
        ServiceCheck check,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        await registry.DeleteAsync(check.Id, cancellationToken);
        run.Report(Verification.Verified($"{handle.Guest.DisplayName} no longer has the service check"));
        return $"Deleted the service check of {handle.Guest.DisplayName}.";
    }

    private sealed record Request(
        int? Port,
        PortProtocol Protocol,
        string Path,
        string? Host,
        string? Unit,
        string? Container,
        string? Name
    )
    {
        /// <exception cref="WrongStateException">The arguments are invalid.</exception>
        public ServiceCheckSettings ToSettings(string? guestAddress)
        {
            var settings = (Port, Unit, Container) switch
            {
                ({ } port, null, null) => ForPort(port, Host ?? guestAddress!),
                (null, { } unit, null) => new(Name ?? ShortText.Fit(unit, 60), ServiceCheckKind.Systemd, unit),
                (null, null, { } container) => new(
                    Name ?? ShortText.Fit(container, 60),
                    ServiceCheckKind.Docker,
                    container
                ),
                _ => throw StateErrors.Permanent("Specify exactly one of port, unit and container."),
            };
            return ServiceCheckValidator.GetError(settings) is { } error
                ? throw StateErrors.Permanent(error)
                : settings;
        }

        private ServiceCheckSettings ForPort(int port, string host)
        {
            if (Uri.CheckHostName(host) is UriHostNameType.Unknown)
            {
                throw StateErrors.Permanent(
                    "The host must be a host name or an IP address, without a scheme, port or path."
                );
            }

            var url = PortUrl.Create(Protocol, host, port, Path);
            var name = Name ?? $"{Protocol.ToString().ToUpperInvariant()} {PlanText.FormatNumber(port)}";

            // A certificate is issued for a name, not for the guest's address.
            return Protocol is PortProtocol.Tcp
                ? new(name, ServiceCheckKind.Tcp, host, port)
                : new(name, ServiceCheckKind.Http, url.AbsoluteUri, VerifyCertificate: Host is not null);
        }
    }
}
