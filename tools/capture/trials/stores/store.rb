# A store, as ../trial.sh defines it. It forks a child for each worker in its arguments.
records = Array.new(Integer(ENV.fetch("RECORDS"))) { |i| i.to_s.ljust(1000) }
ARGV.each do |worker|
  fork do
    output = File.open("#{worker}/out", "r+")
    File.open("#{worker}/in", "r+").each_line do |request|
      count, width, state = request.split.map(&:to_i)
      found = count.times.sum do
        state = state * 16_807 % 2_147_483_647
        records[state % (records.size - width + 1), width].count { |record| record.include?("x") }
      end
      output.syswrite("#{found}\n")
    end
  end
end
Process.waitall
