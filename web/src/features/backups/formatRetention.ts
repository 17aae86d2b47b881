const RULE = /keep-(last|hourly|daily|weekly|monthly|yearly|all)(?:=(\d+))?/g

/** Puts "keep-last=3,keep-daily=7" in words: "last 3, 7 daily". Other text stays as it is. */
export const formatRetention = (retention: string): string =>
  retention.replace(/,(?! )/g, ', ').replace(RULE, (_, period: string, count: string) => {
    if (period === 'all') {
      return 'all backups'
    }
    return period === 'last' ? `last ${count}` : `${count} ${period}`
  })
