using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Reads the settings that have no tool of their own, and finds their paths.</summary>
internal sealed class ProxmoxReadTools(
    TargetResolver resolver,
    ApiReader reader,
    ApiSchemaSource schemas,
    ApiSearch search
)
{
    [Tool(Tier.Green, Scope = ScopeAccess.AnyScope, TimeoutSeconds = 120)]
    [Description(
        "GET from the Proxmox API, for settings without a tool: firewall, pools, storage definitions, datacenter options, "
            + "SDN, mappings, users. * as node or VMID reads all, as in /nodes/*/qemu/*/config. Secrets are masked."
    )]
    [Examples(
        "GET a path of the Proxmox API",
        "pvesh get /cluster/options",
        "read the firewall rules through the API",
        "read the datacenter options through the API",
        "read the SDN zones and vnets through the API",
        "read Proxmox's ACLs, realms and API tokens",
        "read the PCI and USB mappings through the API"
    )]
    [Title("Read Proxmox settings")]
    [Traits(ToolTraits.NeedsApiKnowledge)]
    [OfferedTo(Audiences.LargeChat)]
    [Headline("{items#answer} from Proxmox[ for {@path:raw}].", "No guest or node matches the path.")]
    [ShowWarning("warnings")]
    public Task<ApiReadResult> ProxmoxGetAsync(
        [Description("such as /cluster/firewall/rules"), Length(1, PathTemplate.MaxPathLength)]
        [Format(ValueFormat.Strict)]
            string path,
        ToolRun run,
        [Description("query parameters")] ApiArguments? @params = null,
        [Description("only these keys; net selects net0, net1, …"), Format(ValueFormat.Strict)]
            IReadOnlyList<string>? fields = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var clusters = resolver.GetClusters(cluster);
        var parameters = RequestParameters.Parse(@params?.Json);
        var request = ApiReadRequest.Create(path, parameters, run.Caller.Role, clusters.All(c => c.CanSeeAll()));
        if (run.Turn.IsJobStep && request.Rule.MinRole is Role.Admin)
        {
            throw new WrongStateException(
                "A job cannot read this path, because every operator can read its report.",
                "path"
            );
        }

        return reader.ReadAsync(request, fields ?? [], clusters, cancellationToken);
    }

    [Tool(Tier.Green, Scope = ScopeAccess.AnyScope)]
    [Description(
        "Finds the paths and parameters of reads and writes in the node's API schema, each with the tool that runs it "
            + "or the reason why none does. A path as the query describes all of its parameters."
    )]
    [Examples(
        "search the Proxmox API schema",
        "find the API endpoint for a Proxmox setting",
        "look up the parameters of an API path",
        "find an operation in the API viewer"
    )]
    [Title("Search the Proxmox API")]
    [Traits(ToolTraits.NeedsApiKnowledge)]
    [OfferedTo(Audiences.LargeChat)]
    [Headline("Found {items#operation} in the Proxmox API.", "No operation of the Proxmox API matches.")]
    [ShowWarning("warnings")]
    [ShowTable("items", "Method: {method:raw} | Path: {path:raw} | description | refusal")]
    public async Task<ApiSearchResult> SearchProxmoxApiAsync(
        [Description("English keywords, or a path"), Length(1, 200)] string query,
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var source = resolver
            .GetClusters(cluster)
            .OrderBy(c => TargetResolver.GetReadProblem(c) is not null)
            .FirstOrDefault()
            ?? throw new ReadFailedException("No cluster is connected.");
        ApiSchema? schema = null;
        List<string> warnings = [];
        try
        {
            schema = await schemas.GetAsync(source, cancellationToken);
        }
        catch (ReadFailedException failure)
        {
            warnings.Add($"{failure.Message} Only reads were searched.");
        }

        return new(search.Find(schema, query, run.Caller.Role, source.CanSeeAll()), warnings);
    }
}
