namespace Jarvis.Simulator.Api;

internal static partial class EndpointTable
{
    private static IEnumerable<PveEndpoint> Storages() =>
        [
            Get(
                "/nodes/{node}/storage",
                "all",
                "content? enabled?:boolean format?:boolean storage?:storage target?:node",
                StorageApi.List
            ),
            Get("/nodes/{node}/storage/{storage}/status", StorageAudit, "", StorageApi.Status),
            Get("/nodes/{node}/storage/{storage}/content", StorageAudit, "content? vmid?:vmid", ContentApi.List),
            Delete(
                "/nodes/{node}/storage/{storage}/content/{volume*}",
                "all",
                "delay?:integer(1..30)",
                ContentApi.Remove
            ),
            Get(
                "/nodes/{node}/storage/{storage}/rrddata",
                StorageAudit,
                "timeframe:enum(hour|day|week|month|year) cf?:enum(AVERAGE|MAX)",
                MetricsApi.Storage
            ) with
            {
                ExecutionNode = ExecutionNode.Local,
            },
            Post(
                "/nodes/{node}/storage/{storage}/upload",
                "/storage/{storage} Datastore.AllocateTemplate",
                "content:enum(iso|vztmpl|import) filename checksum? "
                    + "checksum-algorithm?:enum(md5|sha1|sha224|sha256|sha384|sha512) tmpfilename?",
                ContentApi.Upload
            ) with
            {
                IsUpload = true,
            },
            Post(
                "/nodes/{node}/storage/{storage}/download-url",
                "/storage/{storage} Datastore.AllocateTemplate and / Sys.Audit+Sys.Modify or /nodes/{node} Sys.AccessNetwork",
                "content:enum(iso|vztmpl|import) filename url checksum? "
                    + "checksum-algorithm?:enum(md5|sha1|sha224|sha256|sha384|sha512) compression? "
                    + "verify-certificates?:boolean",
                ContentApi.Download
            ),
            Get("/nodes/{node}/aplinfo", "all", "", AppliancesApi.List),
            Post("/nodes/{node}/aplinfo", "all", "storage:storage template", AppliancesApi.Download),
            Get(
                "/nodes/{node}/storage/{storage}/prunebackups",
                StorageAudit,
                "prune-backups? type?:enum(qemu|lxc) vmid?:vmid",
                ContentApi.PrunePlan
            ),
            Post("/nodes/{node}/vzdump", "all", VzdumpParameters + " job-id? stdout?:boolean", BackupApi.Start),
            Get("/nodes/{node}/vzdump/defaults", "all", "storage?:storage", BackupApi.Defaults),
            Get("/nodes/{node}/vzdump/extractconfig", "all", "volume", BackupApi.ExtractConfig),
            Get("/nodes/{node}/storage/{storage}/content/{volume*}", "all", "", ContentApi.Read),
            Put(
                "/nodes/{node}/storage/{storage}/content/{volume*}",
                "all",
                "notes? protected?:boolean",
                ContentApi.Update
            ),
            Delete(
                "/nodes/{node}/storage/{storage}/prunebackups",
                "all",
                "prune-backups? type?:enum(qemu|lxc) vmid?:vmid",
                ContentApi.Prune
            ),
            Get(
                "/nodes/{node}/storage/{storage}/file-restore/list",
                "all",
                "filepath volume",
                SimulatedFileRestoreApi.List
            ),
            Get(
                "/nodes/{node}/storage/{storage}/file-restore/download",
                "all",
                "filepath volume",
                SimulatedFileRestoreApi.Download
            ),
        ];
}
